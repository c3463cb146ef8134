// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.xml.XmlEscapers;
import com.google.errorprone.annotations.FormatMethod;
import io.pawl.core.simulation.Timeline.Activity;
import io.pawl.core.simulation.Timeline.Event;
import io.pawl.core.simulation.Timeline.Kind;
import io.pawl.core.simulation.Timeline.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Draws a failed run's [Timeline] as one self-contained SVG file.
///
/// ```
///       name               0.270 s      0.290 s
///  n1   #1 Withdraw 5      [=====R======] returns 5
///       CRASH                    [========]
///  n2   #2 Withdraw 5      [========] returns 5
/// ```
///
/// Each node has a *lane*, and each activity has a *row* in its lane, so no label can cover
/// another. Each distinct time has a *column*. Time is thus in order but not to scale, because a
/// race of a millisecond matters as much as an outage of a minute.
final class Picture {
  private static final int MAX_ROWS = 200;
  private static final int MAX_PROBLEM_LINES = 10;
  private static final int MAX_NAME_LENGTH = 44;
  private static final int MAX_CAPTION_LENGTH = 90;
  private static final int MAX_LANE_NAME_LENGTH = 6;

  /// A watch's caption quotes this many of its latest events.
  private static final int QUOTED_EVENTS = 3;

  // Sizes, in pixels. The font is monospaced, so a text's width follows from its length.
  private static final double CHARACTER = 7.3;
  private static final int LINE = 20;
  private static final int MARGIN = 12;
  private static final int NAMES_LEFT = 64;
  private static final int MIN_WIDTH = 760;
  private static final int PREFERRED_CHART_WIDTH = 560;
  private static final int MIN_COLUMN = 6;
  private static final int MAX_COLUMN = 48;

  private static final String STYLE =
      """
      text { font: 12px ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; fill: #1f2328; white-space: pre }
      text { stroke: #fff; stroke-width: 4; stroke-linejoin: round; paint-order: stroke }
      .lane-name { font-weight: bold }
      text.problem, text.failure { fill: #b3261e }
      text.faint { fill: #656d76 }
      text.doubt { fill: #9a6700 }
      text.rerun, circle.rerun { fill: #8250df }
      circle.rerun { stroke: #fff; stroke-width: 1.5 }
      circle.moment { fill: #57606a }
      line { stroke: #d8dee4 }
      line.milestone { stroke: #1f2328; stroke-dasharray: 4 3 }
      rect.page, rect.lane { fill: #fff }
      rect.lane { stroke: #afb8c1 }
      rect.success { fill: #4ac26b }
      rect.failure { fill: #ff8182 }
      rect.doubt { fill: #d4a72c }
      rect.unfinished { fill: #afb8c1 }
      rect.outage { fill: #57606a }
      rect.incident { fill: #54aeff }
      rect.shade { fill: #57606a; opacity: 0.12 }
      path.rotation { fill: #0969da }
      """;

  private final String problem;
  private final long seed;
  private final Map<String, List<Row>> lanes = new LinkedHashMap<>();
  private final int omittedRows;
  private final List<Duration> columns;
  private final int columnWidth;
  private final int chartLeft;

  /// An activity with its events.
  ///
  /// @param subject precedes the caption, if the row also stands for the activity's only call
  private record Row(Activity activity, List<Event> events, String subject) {

    Optional<Event> end() {
      return events.stream().filter(it -> it.mark().isEnd()).findFirst();
    }

    List<Event> reruns() {
      return events.stream().filter(it -> it.mark() == Mark.RERUN).toList();
    }

    boolean isBar() {
      return events.getFirst().mark() == Mark.START;
    }

    /// Reruns are explained on a second line.
    int height() {
      return reruns().isEmpty() ? LINE : 2 * LINE;
    }
  }

  /// @param nodes each gets a lane, even if nothing has happened there
  Picture(String problem, long seed, List<String> nodes, List<Event> events) {
    this.problem = problem;
    this.seed = seed;
    List<Row> all = rowsOf(events);
    omittedRows = Math.max(0, all.size() - MAX_ROWS);
    List<Row> rows = all.subList(omittedRows, all.size());
    nodes.forEach(node -> lanes.put(node, new ArrayList<>()));
    rows.forEach(
        row -> lanes.computeIfAbsent(row.activity().actor, _ -> new ArrayList<>()).add(row));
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
            + rows.stream().mapToInt(row -> widthOf(nameOf(row))).max().orElse(0)
            + 2 * MARGIN;
  }

  // From events to rows.

  /// Returns the rows in the order of their start, except that an action's calls follow it.
  private static List<Row> rowsOf(List<Event> events) {
    Map<Activity, List<Event>> eventsOf =
        events.stream().collect(groupingBy(Event::activity, LinkedHashMap::new, toList()));
    Map<Activity, List<Row>> families = new LinkedHashMap<>();
    eventsOf.forEach((activity, own) ->
        families
            .computeIfAbsent(
                actionOf(activity).filter(eventsOf::containsKey).orElse(activity),
                _ -> new ArrayList<>())
            .add(new Row(activity, own, "")));
    return families.values().stream().flatMap(family -> merged(family).stream()).toList();
  }

  /// Returns the action that has made a call, if both are in the same lane.
  private static Optional<Activity> actionOf(Activity call) {
    return call.caller.filter(it -> it.kind == Kind.ACTION && it.actor.equals(call.actor));
  }

  /// An action that only returns the result of its one call shares a row with that call.
  private static List<Row> merged(List<Row> family) {
    if (family.size() != 2) {
      return family;
    }
    Row action = family.getFirst();
    Row call = family.get(1);
    if (!action.end().map(Event::predicate).equals(call.end().map(Event::predicate))) {
      return family;
    }
    List<Event> events = new ArrayList<>(action.events());
    events.addAll(1, call.reruns());
    return List.of(new Row(action.activity(), events, call.activity().name + " "));
  }

  private static String nameOf(Row row) {
    Activity activity = row.activity();
    String name = actionOf(activity).isPresent() ? "   " + activity.name : activity.title();
    return row.isBar() || activity.kind == Kind.WATCH
        ? Ascii.truncate(name, MAX_NAME_LENGTH, "...")
        : "";
  }

  private static String captionOf(Row row) {
    return switch (row.activity().kind) {
      case ACTION, CALL -> row.subject() + row.end().map(Event::predicate).orElse("has not ended");
      case OUTAGE, INCIDENT -> "";
      case ROTATION, MILESTONE, NOTE -> row.activity().name;
      case WATCH -> {
        List<String> all = Lists.transform(row.events(), Event::predicate);
        int omitted = Math.max(0, all.size() - QUOTED_EVENTS);
        yield (omitted == 0 ? "" : "..., ") + String.join(", ", all.subList(omitted, all.size()));
      }
    };
  }

  private static String explanationOfReruns(Row row) {
    List<Event> reruns = row.reruns();
    String first = reruns.getFirst().predicate();
    return reruns.size() == 1
        ? first
        : "%s (the first of %s reruns)".formatted(first, reruns.size());
  }

  // From rows to shapes. Later shapes cover earlier ones.

  String toSvg() {
    Canvas canvas = new Canvas();
    int width = width();
    int top = drawHeading(canvas, width) + LINE;
    int bottom = drawLanes(canvas, width, top);
    drawTimes(canvas, top, bottom);
    for (Row row : Iterables.concat(lanes.values())) {
      if (row.activity().kind == Kind.MILESTONE) {
        canvas.verticalLine("milestone", left(row), top, bottom);
      }
    }
    drawRows(canvas, top);
    drawLegend(canvas, bottom + LINE);
    return canvas.toSvg(width, bottom + 2 * LINE);
  }

  private int width() {
    int right = x(columns.size()) + MARGIN;
    for (Row row : Iterables.concat(lanes.values())) {
      right = Math.max(right, right(row) + MARGIN + widthOfCaption(captionOf(row)));
      if (!row.reruns().isEmpty()) {
        right =
            Math.max(right, x(row.reruns().getFirst()) + widthOfCaption(explanationOfReruns(row)));
      }
    }
    return Math.max(MIN_WIDTH, right + 2 * MARGIN);
  }

  private static int heightOf(List<Row> lane) {
    return Math.max(LINE, lane.stream().mapToInt(Row::height).sum());
  }

  /// Returns the position below it.
  private int drawHeading(Canvas canvas, int width) {
    int length = (int) ((width - 2 * MARGIN) / CHARACTER);
    List<String> lines =
        problem
            .lines()
            .filter(line -> !line.isBlank())
            .flatMap(Splitter.fixedLength(length)::splitToStream)
            .toList();
    int y = LINE;
    for (String line : Iterables.limit(lines, MAX_PROBLEM_LINES)) {
      canvas.text("problem", MARGIN, y, line, length);
      y += LINE;
    }
    String subtitle =
        (lines.size() > MAX_PROBLEM_LINES ? "The message continues. " : "")
            + "Seed %s. Time runs to the right, and is not to scale.".formatted(seed)
            + (omittedRows == 0 ? "" : " %s earlier rows are left out.".formatted(omittedRows));
    canvas.text("faint", MARGIN, y, subtitle, length);
    return y + LINE;
  }

  /// Draws the empty lanes, shaded during their outages, and returns the position below them.
  private int drawLanes(Canvas canvas, int width, int top) {
    int y = top;
    for (Map.Entry<String, List<Row>> lane : lanes.entrySet()) {
      int height = heightOf(lane.getValue());
      canvas.rect("lane", MARGIN / 2, y, width - MARGIN, height);
      canvas.text("lane-name", MARGIN, y + LINE / 2, lane.getKey(), MAX_LANE_NAME_LENGTH);
      for (Row row : lane.getValue()) {
        if (row.activity().kind == Kind.OUTAGE) {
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
        String label = Timeline.format(columns.get(column));
        canvas.verticalLine("grid", x(column), top - LINE / 4, bottom);
        canvas.text("faint", x(column), top - 2 * LINE / 3, label, MAX_CAPTION_LENGTH);
        free = x(column) + widthOf(label) + 2 * MARGIN;
      }
    }
  }

  private void drawRows(Canvas canvas, int top) {
    int laneTop = top;
    for (List<Row> lane : lanes.values()) {
      int y = laneTop + LINE / 2;
      for (Row row : lane) {
        drawRow(canvas, row, y);
        y += row.height();
      }
      laneTop += heightOf(lane);
    }
  }

  private void drawRow(Canvas canvas, Row row, int y) {
    String style = styleOf(row);
    canvas.text("name", NAMES_LEFT, y, nameOf(row), MAX_NAME_LENGTH);
    if (row.isBar()) {
      int thickness = row.activity().kind == Kind.ACTION ? 12 : 6;
      canvas.rect(style, left(row), y - thickness / 2, right(row) - left(row), thickness);
    } else if (row.activity().kind == Kind.ROTATION) {
      canvas.diamond(left(row), y);
    } else {
      row.events().forEach(event -> canvas.circle("moment", x(event), y, 3));
    }
    canvas.text(style, right(row) + MARGIN, y, captionOf(row), MAX_CAPTION_LENGTH);
    if (!row.reruns().isEmpty()) {
      row.reruns().forEach(rerun -> canvas.circle("rerun", x(rerun), y, 5));
      canvas.text(
          "rerun",
          x(row.reruns().getFirst()),
          y + LINE - 4,
          explanationOfReruns(row),
          MAX_CAPTION_LENGTH);
    }
  }

  private static String styleOf(Row row) {
    return switch (row.activity().kind) {
      case ACTION, CALL ->
          row.end().map(it -> Ascii.toLowerCase(it.mark().name())).orElse("unfinished");
      default -> Ascii.toLowerCase(row.activity().kind.name());
    };
  }

  private static void drawLegend(Canvas canvas, int y) {
    int x = MARGIN;
    for (String style :
        List.of("success", "failure", "doubt", "outage", "incident", "rerun", "rotation")) {
      switch (style) {
        case "rerun" -> canvas.circle(style, x + 6, y, 5);
        case "rotation" -> canvas.diamond(x + 6, y);
        default -> canvas.rect(style, x, y - 5, 12, 10);
      }
      canvas.text("faint", x + 18, y, style, MAX_CAPTION_LENGTH);
      x += 18 + widthOf(style) + 2 * MARGIN;
    }
  }

  private int left(Row row) {
    return x(row.events().getFirst());
  }

  /// A bar that has not ended extends beyond the last column.
  private int right(Row row) {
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

  private static int widthOfCaption(String text) {
    return widthOf(Ascii.truncate(text, MAX_CAPTION_LENGTH, "..."));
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
