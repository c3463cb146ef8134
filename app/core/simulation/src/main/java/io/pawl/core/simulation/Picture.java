// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.collect.Iterables;
import io.pawl.core.simulation.PictureRow.Note;
import io.pawl.core.simulation.Timeline.Event;
import io.pawl.core.simulation.Timeline.Kind;
import io.pawl.core.simulation.Timeline.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Draws a failed run's [Timeline] as one self-contained SVG file.
///
/// ```
///       name               0.270 s      0.290 s
///  n1   #1 Withdraw 5      [=====R===C==] returns 0
///                                runs its function again, after a conflict on balance[a] with #2
///                                    commits balance[a] = 0
///       CRASH                              [========]
///  n2   #2 Withdraw 5      [===C=] returns 5
///                              commits balance[a] = 5
/// ```
///
/// Each node has a *lane*, and each activity has a [row][PictureRows] in its lane, so no label can
/// cover another. The [TimeAxis] places the events from left to right.
final class Picture {
  private static final int MAX_ROWS = 200;
  private static final int MAX_PROBLEM_LINE_LENGTH = 140;
  private static final int MAX_NAME_LENGTH = 44;
  private static final int MAX_CAPTION_LENGTH = PictureRow.MAX_CAPTION_LENGTH;
  private static final int MAX_LANE_NAME_LENGTH = 6;

  // Sizes, in pixels.
  private static final int LINE = 20;
  private static final int NOTE_LINE = 16;
  private static final int MARGIN = 12;
  private static final int NAMES_LEFT = 64;
  private static final int MIN_WIDTH = 760;
  private static final int LARGE_DOT_RADIUS = 5;
  private static final int SMALL_DOT_RADIUS = 3;
  private static final int THICK_BAR = 12;
  private static final int THIN_BAR = 6;
  private static final int SYMBOL_WIDTH = 12;
  private static final int SYMBOL_HEIGHT = 10;
  private static final int LEGEND_LABEL_OFFSET = 18;

  /// The styles that the legend explains. Their names serve as its labels.
  private static final List<String> LEGEND =
      List.of(
          "success",
          "failure",
          "doubt",
          "commit",
          "rerun",
          "pause",
          "outage",
          "incident",
          "rotation");

  private final String problem;
  private final long seed;
  private final Map<String, List<PictureRow>> lanes = new LinkedHashMap<>();
  private final int omittedRows;
  private final TimeAxis axis;

  /// @param nodes each gets a lane, even if nothing has happened there
  Picture(String problem, long seed, List<String> nodes, List<Event> events) {
    this.problem = problem;
    this.seed = seed;
    List<PictureRow> all = PictureRows.of(events);
    omittedRows = Math.max(0, all.size() - MAX_ROWS);
    List<PictureRow> rows = all.subList(omittedRows, all.size());
    nodes.forEach(node -> lanes.put(node, new ArrayList<>()));
    rows.forEach(row -> lanes.computeIfAbsent(row.lane(), _ -> new ArrayList<>()).add(row));
    int namesWidth =
        rows.stream()
            .mapToInt(row -> SvgCanvas.widthOf(row.name(), MAX_NAME_LENGTH))
            .max()
            .orElse(0);
    axis = new TimeAxis(NAMES_LEFT + namesWidth + 2 * MARGIN, rows);
  }

  /// Draws from the background to the foreground.
  String toSvg() {
    SvgCanvas canvas = new SvgCanvas();
    int width = width();
    int top = drawHeading(canvas, width) + LINE;
    int bottom = drawLanes(canvas, width, top);
    drawTimes(canvas, top, bottom);
    for (PictureRow row : Iterables.concat(lanes.values())) {
      if (row.kind() == Kind.MILESTONE) {
        canvas.verticalLine("milestone", axis.left(row), top, bottom);
      }
    }
    drawRows(canvas, top);
    drawLegend(canvas, bottom + LINE);
    return canvas.toSvg(width, bottom + 2 * LINE);
  }

  private int width() {
    int right = axis.end() + MARGIN;
    for (PictureRow row : Iterables.concat(lanes.values())) {
      right =
          Math.max(right, captionLeft(row) + SvgCanvas.widthOf(row.caption(), MAX_CAPTION_LENGTH));
      for (Note note : row.notes()) {
        right =
            Math.max(
                right, axis.x(note.event()) + SvgCanvas.widthOf(note.text(), MAX_CAPTION_LENGTH));
      }
    }
    return Math.max(MIN_WIDTH, right + 2 * MARGIN);
  }

  private static int heightOf(List<PictureRow> lane) {
    return Math.max(LINE, lane.stream().mapToInt(Picture::heightOf).sum());
  }

  private static int heightOf(PictureRow row) {
    return LINE + row.notes().size() * NOTE_LINE;
  }

  /// Draws the problem and the seed, and returns the position below them.
  private int drawHeading(SvgCanvas canvas, int width) {
    int length = Math.min(MAX_PROBLEM_LINE_LENGTH, SvgCanvas.charactersIn(width - 2 * MARGIN));
    int y = LINE;
    for (String line : PictureHeading.linesOf(problem, length)) {
      canvas.text("problem", MARGIN, y, line, length);
      y += LINE;
    }
    String subtitle =
        "Seed %s. Time runs to the right, and is not to scale.".formatted(seed)
            + (omittedRows == 0 ? "" : " %s earlier rows are left out.".formatted(omittedRows));
    canvas.text("faint", MARGIN, y, subtitle, length);
    return y + LINE;
  }

  /// Draws the empty lanes, shaded during their outages, and returns the position below them.
  private int drawLanes(SvgCanvas canvas, int width, int top) {
    int y = top;
    for (Map.Entry<String, List<PictureRow>> lane : lanes.entrySet()) {
      int height = heightOf(lane.getValue());
      canvas.rect("lane", MARGIN / 2, y, width - MARGIN, height);
      canvas.text("lane-name", MARGIN, y + LINE / 2, lane.getKey(), MAX_LANE_NAME_LENGTH);
      for (PictureRow row : lane.getValue()) {
        if (row.kind() == Kind.OUTAGE) {
          canvas.rect("shade", axis.left(row), y, axis.right(row) - axis.left(row), height);
        }
      }
      y += height;
    }
    return y;
  }

  /// Labels as many columns as there is room for.
  private void drawTimes(SvgCanvas canvas, int top, int bottom) {
    int endOfLastLabel = 0;
    for (Duration time : axis.times()) {
      int x = axis.x(time);
      if (x >= endOfLastLabel) {
        String label = TimelineText.formatTime(time);
        canvas.verticalLine("grid", x, top - LINE / 4, bottom);
        canvas.text("faint", x, top - 2 * LINE / 3, label, MAX_CAPTION_LENGTH);
        endOfLastLabel = x + SvgCanvas.widthOf(label) + 2 * MARGIN;
      }
    }
  }

  private void drawRows(SvgCanvas canvas, int top) {
    int laneTop = top;
    for (List<PictureRow> lane : lanes.values()) {
      int y = laneTop + LINE / 2;
      for (PictureRow row : lane) {
        drawRow(canvas, row, y);
        y += heightOf(row);
      }
      laneTop += heightOf(lane);
    }
  }

  private void drawRow(SvgCanvas canvas, PictureRow row, int y) {
    canvas.text("name", NAMES_LEFT, y, row.name(), MAX_NAME_LENGTH);
    if (row.isBar()) {
      drawBar(canvas, row, y);
    }
    for (Event event : row.events()) {
      switch (event.mark()) {
        case RERUN -> canvas.circle("rerun", axis.x(event), y, LARGE_DOT_RADIUS);
        case COMMIT -> canvas.circle("commit", axis.x(event), y, LARGE_DOT_RADIUS);
        default -> {
          if (row.kind() == Kind.ROTATION) {
            canvas.diamond(axis.x(event), y);
          } else if (!row.isBar()) {
            canvas.circle("moment", axis.x(event), y, SMALL_DOT_RADIUS);
          }
        }
      }
    }
    canvas.text(row.style(), captionLeft(row), y, row.caption(), MAX_CAPTION_LENGTH);
    int noteY = y;
    for (Note note : row.notes()) {
      noteY += NOTE_LINE;
      canvas.text(note.style(), axis.x(note.event()), noteY, note.text(), MAX_CAPTION_LENGTH);
    }
  }

  private void drawBar(SvgCanvas canvas, PictureRow row, int y) {
    int thickness = row.kind() == Kind.ACTION ? THICK_BAR : THIN_BAR;
    int top = y - thickness / 2;
    canvas.rect(row.style(), axis.left(row), top, axis.right(row) - axis.left(row), thickness);
    row.first(Mark.PAUSE)
        .ifPresent(pause -> {
          int end = row.first(Mark.RESUMPTION).map(axis::x).orElse(axis.right(row));
          canvas.rect("pause", axis.x(pause), top, end - axis.x(pause), thickness);
        });
  }

  private static void drawLegend(SvgCanvas canvas, int y) {
    int x = MARGIN;
    for (String style : LEGEND) {
      switch (style) {
        case "commit", "rerun" -> canvas.circle(style, x + SYMBOL_WIDTH / 2, y, LARGE_DOT_RADIUS);
        case "rotation" -> canvas.diamond(x + SYMBOL_WIDTH / 2, y);
        default -> canvas.rect(style, x, y - SYMBOL_HEIGHT / 2, SYMBOL_WIDTH, SYMBOL_HEIGHT);
      }
      canvas.text("faint", x + LEGEND_LABEL_OFFSET, y, style, MAX_CAPTION_LENGTH);
      x += LEGEND_LABEL_OFFSET + SvgCanvas.widthOf(style) + MARGIN;
    }
  }

  /// A caption follows the row's bar and its last event. That event can come after the bar, because
  /// a commit in doubt can take effect after its call has ended.
  private int captionLeft(PictureRow row) {
    return Math.max(axis.right(row), axis.x(row.events().getLast())) + MARGIN;
  }
}
