// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Strings;
import io.pawl.core.simulation.Timeline.Activity;
import io.pawl.core.simulation.Timeline.Event;
import io.pawl.core.simulation.Timeline.Kind;
import io.pawl.core.simulation.Timeline.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Writes the events of a [Timeline] as text, one line for each: its time, its actor, and a
/// sentence.
final class TimelineText {
  private static final int MAX_LATEST_EVENTS = 300;
  private static final int MAX_UNFOLDED_CALLS = 2;
  private static final int MIN_TIME_WIDTH = 10;

  private TimelineText() {}

  static List<String> allLines(List<Event> events) {
    return linesOf(withoutStartsOfCalls(events));
  }

  /// Returns the end of the text, and says how many earlier events it leaves out.
  static String latestLines(List<Event> events, boolean foldsCalls) {
    List<Event> unfolded = withoutStartsOfCalls(events);
    List<Event> all = foldsCalls ? folded(unfolded) : unfolded;
    int omitted = Math.max(0, all.size() - MAX_LATEST_EVENTS);
    String latest = String.join("\n", linesOf(all.subList(omitted, all.size())));
    return omitted == 0 ? latest : "(%s earlier events)%n%s".formatted(omitted, latest);
  }

  /// The start of a call needs no line, because it follows from the line before.
  private static List<Event> withoutStartsOfCalls(List<Event> events) {
    return events.stream()
        .filter(it -> it.activity().kind != Kind.CALL || it.mark() != Mark.START)
        .toList();
  }

  /// Shortens each unbroken sequence of events from the [background
  /// calls][Activity#isBackgroundCall] of one caller.
  private static List<Event> folded(List<Event> all) {
    List<Event> result = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= all.size(); end++) {
      if (end == all.size() || !foldTogether(all.get(start).activity(), all.get(end).activity())) {
        result.addAll(withOnlyLastCall(all.subList(start, end)));
        start = end;
      }
    }
    return result;
  }

  private static boolean foldTogether(Activity one, Activity other) {
    return one.isBackgroundCall()
        && other.isBackgroundCall()
        && one.callerName().equals(other.callerName());
  }

  /// Replaces all calls but the last with one event that counts them, unless there are only a few.
  private static List<Event> withOnlyLastCall(List<Event> sequence) {
    long calls = sequence.stream().map(Event::activity).distinct().count();
    if (calls <= MAX_UNFOLDED_CALLS) {
      return sequence;
    }
    Activity last = sequence.getLast().activity();
    Activity others = last.standInForCalls(calls - 1);
    Event summary =
        new Event(sequence.getFirst().time(), others, Mark.MOMENT, "are folded", () -> "");
    return Stream.concat(
            Stream.of(summary), sequence.stream().filter(it -> it.activity().equals(last)))
        .toList();
  }

  private static List<String> linesOf(List<Event> shown) {
    int width =
        shown.stream()
            .mapToInt(it -> formatTime(it.time()).length())
            .reduce(MIN_TIME_WIDTH, Math::max);
    return shown.stream()
        .map(it -> Strings.padStart(formatTime(it.time()), width, ' ') + "  " + sentenceOf(it))
        .toList();
  }

  private static String sentenceOf(Event event) {
    Activity activity = event.activity();
    String indent = activity.kind == Kind.CALL ? "   " : "";
    return "%-5s %s%s %s"
        .formatted(activity.actor, indent, activity.title(), event.text())
        .stripTrailing();
  }

  /// Formats a time as in `0.270 s` or `30 d 1 h 12.000 s`.
  static String formatTime(Duration time) {
    String days = time.toDays() == 0 ? "" : time.toDays() + " d ";
    String hours = time.toHoursPart() == 0 ? "" : time.toHoursPart() + " h ";
    String minutes = time.toMinutesPart() == 0 ? "" : time.toMinutesPart() + " min ";
    double seconds = time.minusMinutes(time.toMinutes()).toMillis() / 1e3;
    return days + hours + minutes + String.format(Locale.ROOT, "%.3f s", seconds);
  }
}
