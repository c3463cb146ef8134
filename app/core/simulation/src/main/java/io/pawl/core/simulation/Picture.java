// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.Iterables;
import com.google.common.xml.XmlEscapers;
import com.google.errorprone.annotations.FormatMethod;
import io.pawl.core.simulation.PictureRow.Note;
import io.pawl.core.simulation.Timeline.Event;
import io.pawl.core.simulation.Timeline.Kind;
import io.pawl.core.simulation.Timeline.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
/// cover another. Each distinct time has a *column*. Time is thus in order but not to scale,
/// because a race of a millisecond matters as much as an outage of a minute.
final class Picture {
  private static final int MAX_ROWS = 200;
  private static final int MAX_PROBLEM_LINES = 3;
  private static final int MAX_PROBLEM_LINE_LENGTH = 140;
  private static final int MAX_NAME_LENGTH = 44;
  private static final int MAX_CAPTION_LENGTH = PictureRow.MAX_CAPTION_LENGTH;
  private static final int MAX_LANE_NAME_LENGTH = 6;

  // Sizes, in pixels. The font is monospaced, so a text's width follows from its length.
  private static final double CHARACTER = 7.3;
  private static final int LINE = 20;
  private static final int NOTE_LINE = 16;
  private static final int MARGIN = 12;
  private static final int NAMES_LEFT = 64;
  private static final int MIN_WIDTH = 760;
  private static final int PREFERRED_CHART_WIDTH = 480;
  private static final int MIN_COLUMN = 6;
  private static final int MAX_COLUMN = 48;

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

  private static final String STYLE =
      """
      text { font: 12px ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; fill: #1f2328; white-space: pre }
      text { stroke: #fff; stroke-width: 4; stroke-linejoin: round; paint-order: stroke }
      .lane-name { font-weight: bold }
      text.problem, text.failure { fill: #b3261e }
      text.faint { fill: #656d76 }
      text.doubt { fill: #9a6700 }
      text.rerun, circle.rerun { fill: #8250df }
      text.commit, circle.commit { fill: #116329 }
      text.pause { fill: #bc4c00 }
      circle.rerun, circle.commit { stroke: #fff; stroke-width: 1.5 }
      circle.moment { fill: #57606a }
      line { stroke: #d8dee4 }
      line.milestone { stroke: #1f2328; stroke-dasharray: 4 3 }
      rect.page, rect.lane { fill: #fff }
      rect.lane { stroke: #afb8c1 }
      rect.success { fill: #4ac26b }
      rect.failure { fill: #ff8182 }
      rect.doubt { fill: #d4a72c }
      rect.pause { fill: #fff1e5; stroke: #bc4c00; stroke-dasharray: 3 2 }
      rect.unfinished { fill: #afb8c1 }
      rect.outage { fill: #57606a }
      rect.incident { fill: #54aeff }
      rect.shade { fill: #57606a; opacity: 0.12 }
      path.rotation { fill: #0969da }
      """;

  private final String problem;
  private final long seed;
  private final Map<String, List<PictureRow>> lanes = new LinkedHashMap<>();
  private final int omittedRows;
  private final List<Duration> columns;
  private final int columnWidth;
  private final int chartLeft;

  /// @param nodes each gets a lane, even if nothing has happened there
  Picture(String problem, long seed, List<String> nodes, List<Event> events) {
    this.problem = problem;
    this.seed = seed;
    List<PictureRow> all = PictureRows.of(events);
    omittedRows = Math.max(0, all.size() - MAX_ROWS);
    List<PictureRow> rows = all.subList(omittedRows, all.size());
    nodes.forEach(node -> lanes.put(node, new ArrayList<>()));
    rows.forEach(row -> lanes.computeIfAbsent(row.lane(), _ -> new ArrayList<>()).add(row));
    columns =
        rows.stream()
            .flatMap(row -> row.events().stream())
            .map(Event::time)
            .distinct()
            .sorted()
            .toList();
    columnWidth =
        Math.clamp(PREFERRED_CHART_WIDTH / Math.max(1, columns.size()), MIN_COLUMN, MAX_COLUMN);
    chartLeft =
        NAMES_LEFT
            + rows.stream().mapToInt(row -> widthOf(row.name(), MAX_NAME_LENGTH)).max().orElse(0)
            + 2 * MARGIN;
  }

  /// Later shapes cover earlier ones.
  String toSvg() {
    Canvas canvas = new Canvas();
    int width = width();
    int top = drawHeading(canvas, width) + LINE;
    int bottom = drawLanes(canvas, width, top);
    drawTimes(canvas, top, bottom);
    for (PictureRow row : Iterables.concat(lanes.values())) {
      if (row.kind() == Kind.MILESTONE) {
        canvas.verticalLine("milestone", left(row), top, bottom);
      }
    }
    drawRows(canvas, top);
    drawLegend(canvas, bottom + LINE);
    return canvas.toSvg(width, bottom + 2 * LINE);
  }

  private int width() {
    int right = x(columns.size()) + MARGIN;
    for (PictureRow row : Iterables.concat(lanes.values())) {
      right = Math.max(right, captionLeft(row) + widthOf(row.caption(), MAX_CAPTION_LENGTH));
      for (Note note : row.notes()) {
        right = Math.max(right, x(note.event()) + widthOf(note.text(), MAX_CAPTION_LENGTH));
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

  /// Returns the position below it.
  private int drawHeading(Canvas canvas, int width) {
    int length = Math.min(MAX_PROBLEM_LINE_LENGTH, (int) ((width - 2 * MARGIN) / CHARACTER));
    int y = LINE;
    for (String line : linesOfProblem(length)) {
      canvas.text("problem", MARGIN, y, line, length);
      y += LINE;
    }
    String subtitle =
        "Seed %s. Time runs to the right, and is not to scale.".formatted(seed)
            + (omittedRows == 0 ? "" : " %s earlier rows are left out.".formatted(omittedRows));
    canvas.text("faint", MARGIN, y, subtitle, length);
    return y + LINE;
  }

  /// Fits the problem into a few lines. A long one loses its middle, because an assertion usually
  /// begins with its subject, and ends with what was wrong.
  private List<String> linesOfProblem(int length) {
    String flowing = CharMatcher.whitespace().trimAndCollapseFrom(problem, ' ');
    List<String> lines = wrap(flowing, length);
    if (lines.size() <= MAX_PROBLEM_LINES) {
      return lines;
    }
    String ending = "... " + flowing.substring(flowing.length() - length + "... ".length());
    return Stream.concat(lines.stream().limit(MAX_PROBLEM_LINES - 1), Stream.of(ending)).toList();
  }

  /// Breaks a text at its spaces, and within a word only if that is longer than a line.
  private static List<String> wrap(String text, int length) {
    List<String> lines = new ArrayList<>();
    int start = 0;
    while (text.length() - start > length) {
      int space = text.substring(start, start + length).lastIndexOf(' ');
      int end = start + (space < 0 ? length : space + 1);
      lines.add(text.substring(start, end));
      start = end;
    }
    lines.add(text.substring(start));
    return lines;
  }

  /// Draws the empty lanes, shaded during their outages, and returns the position below them.
  private int drawLanes(Canvas canvas, int width, int top) {
    int y = top;
    for (Map.Entry<String, List<PictureRow>> lane : lanes.entrySet()) {
      int height = heightOf(lane.getValue());
      canvas.rect("lane", MARGIN / 2, y, width - MARGIN, height);
      canvas.text("lane-name", MARGIN, y + LINE / 2, lane.getKey(), MAX_LANE_NAME_LENGTH);
      for (PictureRow row : lane.getValue()) {
        if (row.kind() == Kind.OUTAGE) {
          canvas.rect("shade", left(row), y, right(row) - left(row), height);
        }
      }
      y += height;
    }
    return y;
  }

  /// Labels as many columns as there is room for.
  private void drawTimes(Canvas canvas, int top, int bottom) {
    int free = 0;
    for (int column = 0; column < columns.size(); column++) {
      if (x(column) >= free) {
        String label = TimelineText.formatTime(columns.get(column));
        canvas.verticalLine("grid", x(column), top - LINE / 4, bottom);
        canvas.text("faint", x(column), top - 2 * LINE / 3, label, MAX_CAPTION_LENGTH);
        free = x(column) + widthOf(label) + 2 * MARGIN;
      }
    }
  }

  private void drawRows(Canvas canvas, int top) {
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

  private void drawRow(Canvas canvas, PictureRow row, int y) {
    canvas.text("name", NAMES_LEFT, y, row.name(), MAX_NAME_LENGTH);
    if (row.isBar()) {
      drawBar(canvas, row, y);
    }
    for (Event event : row.events()) {
      switch (event.mark()) {
        case RERUN -> canvas.circle("rerun", x(event), y, 5);
        case COMMIT -> canvas.circle("commit", x(event), y, 5);
        default -> {
          if (row.kind() == Kind.ROTATION) {
            canvas.diamond(x(event), y);
          } else if (!row.isBar()) {
            canvas.circle("moment", x(event), y, 3);
          }
        }
      }
    }
    canvas.text(row.style(), captionLeft(row), y, row.caption(), MAX_CAPTION_LENGTH);
    int noteY = y;
    for (Note note : row.notes()) {
      noteY += NOTE_LINE;
      canvas.text(note.style(), x(note.event()), noteY, note.text(), MAX_CAPTION_LENGTH);
    }
  }

  private void drawBar(Canvas canvas, PictureRow row, int y) {
    int thickness = row.kind() == Kind.ACTION ? 12 : 6;
    int top = y - thickness / 2;
    canvas.rect(row.style(), left(row), top, right(row) - left(row), thickness);
    row.first(Mark.PAUSE)
        .ifPresent(pause -> {
          int end = row.first(Mark.RESUMPTION).map(this::x).orElse(right(row));
          canvas.rect("pause", x(pause), top, end - x(pause), thickness);
        });
  }

  private static void drawLegend(Canvas canvas, int y) {
    int x = MARGIN;
    for (String style : LEGEND) {
      switch (style) {
        case "commit", "rerun" -> canvas.circle(style, x + 6, y, 5);
        case "rotation" -> canvas.diamond(x + 6, y);
        default -> canvas.rect(style, x, y - 5, 12, 10);
      }
      canvas.text("faint", x + 18, y, style, MAX_CAPTION_LENGTH);
      x += 18 + widthOf(style) + MARGIN;
    }
  }

  /// A commit in doubt can take effect after its bar has ended.
  private int captionLeft(PictureRow row) {
    return Math.max(right(row), x(row.events().getLast())) + MARGIN;
  }

  private int left(PictureRow row) {
    return x(row.events().getFirst());
  }

  /// A bar that has not ended extends beyond the last column.
  private int right(PictureRow row) {
    if (!row.isBar()) {
      return x(row.events().getLast());
    }
    return Math.max(left(row) + MIN_COLUMN, row.end().map(this::x).orElse(x(columns.size())));
  }

  private int x(Event event) {
    return x(Collections.binarySearch(columns, event.time()));
  }

  private int x(int column) {
    return chartLeft + column * columnWidth;
  }

  private static int widthOf(String text, int maxLength) {
    return widthOf(Ascii.truncate(text, maxLength, "..."));
  }

  private static int widthOf(String text) {
    return (int) Math.ceil(text.length() * CHARACTER);
  }

  /// The SVG elements. Only [#text] takes an application's strings, and it escapes them.
  private static final class Canvas {
    private final StringBuilder elements = new StringBuilder();

    void rect(String style, int x, int y, int width, int height) {
      add("<rect class='%s' x='%s' y='%s' width='%s' height='%s'/>", style, x, y, width, height);
    }

    void circle(String style, int x, int y, int radius) {
      add("<circle class='%s' cx='%s' cy='%s' r='%s'/>", style, x, y, radius);
    }

    void diamond(int x, int y) {
      add("<path class='rotation' d='M%s %s m-6 0 l6 -6 l6 6 l-6 6 z'/>", x, y);
    }

    void verticalLine(String style, int x, int top, int bottom) {
      add("<line class='%s' x1='%s' y1='%s' x2='%s' y2='%s'/>", style, x, top, x, bottom);
    }

    /// Centers a line of text on `y`. If it has to be cut, a tooltip shows all of it.
    void text(String style, int x, int y, String text, int maxLength) {
      if (!text.isEmpty()) {
        String shown = Ascii.truncate(text, maxLength, "...");
        String tooltip = shown.equals(text) ? "" : "<title>%s</title>".formatted(escape(text));
        add("<text class='%s' x='%s' y='%s'>%s%s</text>", style, x, y + 4, escape(shown), tooltip);
      }
    }

    private static String escape(String text) {
      return XmlEscapers.xmlContentEscaper()
          .escape(CharMatcher.javaIsoControl().replaceFrom(text, ' '));
    }

    @FormatMethod
    private void add(String format, Object... arguments) {
      elements.append(String.format(format, arguments)).append('\n');
    }

    String toSvg(int width, int height) {
      return """
      <svg xmlns='http://www.w3.org/2000/svg' width='%1$s' height='%2$s' viewBox='0 0 %1$s %2$s' role='img'>
      <style>
      %3$s</style>
      <rect class='page' width='%1$s' height='%2$s'/>
      %4$s</svg>
      """
          .formatted(width, height, STYLE, elements);
    }
  }
}
