// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.Lists;
import io.pawl.core.simulation.PictureRow.Note;
import io.pawl.core.simulation.Timeline.Activity;
import io.pawl.core.simulation.Timeline.Event;
import io.pawl.core.simulation.Timeline.Kind;
import io.pawl.core.simulation.Timeline.Mark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Decides which rows a [Picture] has, and what they say. Each activity gets a row, with two
/// exceptions that keep the reader's attention on the actions:
///
/// - An action that only returns the result of its one call shares a row with that call.
/// - The calls that no action caused are *folded* into one row for each caller.
final class PictureRows {
  /// A watch's row quotes at most this many of its latest events, and a folded row as many commits.
  private static final int QUOTED_EVENTS = 3;

  private PictureRows() {}

  /// Events whose rows stay together.
  private sealed interface Group {}

  /// An activity, with its calls if it is an action.
  private record Family(Activity head) implements Group {}

  /// The calls of one caller that no action caused.
  private record Fold(String lane, String caller) implements Group {}

  /// Returns the rows in the order of their start, except that an action's calls follow it.
  static List<PictureRow> of(List<Event> events) {
    List<PictureRow> rows = new ArrayList<>();
    groupInOrder(events, it -> groupOf(it.activity()))
        .forEach((group, itsEvents) ->
            rows.addAll(
                switch (group) {
                  case Family _ -> rowsOfFamily(itsEvents);
                  case Fold fold -> List.of(foldedRow(fold, itsEvents));
                }));
    return rows;
  }

  private static <K> Map<K, List<Event>> groupInOrder(List<Event> events, Function<Event, K> key) {
    return events.stream().collect(groupingBy(key, LinkedHashMap::new, toList()));
  }

  private static Group groupOf(Activity activity) {
    return activity.isBackgroundCall()
        ? new Fold(activity.caller.orElse(activity).actor, activity.callerName())
        : new Family(actionOf(activity).orElse(activity));
  }

  /// Returns the action that has made a call, if both are in the same lane.
  private static Optional<Activity> actionOf(Activity call) {
    return call.caller.filter(it -> it.kind == Kind.ACTION && it.actor.equals(call.actor));
  }

  /// Returns a row for each activity, but merges an action with its only call if both end alike.
  private static List<PictureRow> rowsOfFamily(List<Event> events) {
    List<PictureRow> rows =
        groupInOrder(events, Event::activity).values().stream().map(PictureRows::rowOf).toList();
    if (rows.size() != 2) {
      return rows;
    }
    PictureRow action = rows.getFirst();
    PictureRow call = rows.getLast();
    boolean endAlike = action.end().map(Event::predicate).equals(call.end().map(Event::predicate));
    if (!endAlike) {
      return rows;
    }
    String caption = call.name().strip() + " " + call.caption();
    return List.of(
        new PictureRow(action.lane(), action.kind(), action.name(), events, caption, call.notes()));
  }

  /// @param events those of one activity
  private static PictureRow rowOf(List<Event> events) {
    Activity activity = events.getFirst().activity();
    String name =
        switch (activity.kind) {
          case CALL -> actionOf(activity).isPresent() ? "   " + activity.name : activity.title();
          case ACTION, OUTAGE, INCIDENT, WATCH -> activity.name;
          case DIRECTION, ROTATION, MILESTONE, NOTE -> "";
        };
    String caption =
        switch (activity.kind) {
          case ACTION, CALL -> endingOf(events);
          case OUTAGE, INCIDENT -> "";
          case DIRECTION, ROTATION, MILESTONE, NOTE -> activity.name;
          case WATCH -> latestThatFit(Lists.transform(events, Event::text));
        };
    return new PictureRow(activity.actor, activity.kind, name, events, caption, notesOf(events));
  }

  private static String endingOf(List<Event> events) {
    return PictureRow.endOf(events).map(Event::text).orElse("has not ended");
  }

  /// Joins as many of the latest texts as fit into a caption, but at least one.
  private static String latestThatFit(List<String> texts) {
    for (int count = Math.min(QUOTED_EVENTS, texts.size()); ; count--) {
      String quote = (count < texts.size() ? "..., " : "") + String.join(", ", last(count, texts));
      if (count == 1 || quote.length() <= PictureRow.MAX_CAPTION_LENGTH) {
        return quote;
      }
    }
  }

  /// Explains a call's first rerun, its commit, and its pause.
  private static List<Note> notesOf(List<Event> events) {
    List<Event> reruns = withMark(Mark.RERUN, events);
    String count = reruns.size() == 1 ? "" : " (the first of %s reruns)".formatted(reruns.size());
    List<Event> resumptions = withMark(Mark.RESUMPTION, events);
    String ending = resumptions.isEmpty() ? "" : ", and " + resumptions.getFirst().text();
    return Stream.of(
            reruns.stream().limit(1).map(it -> new Note(it, it.text() + count)),
            withMark(Mark.COMMIT, events).stream().map(it -> new Note(it, it.text())),
            withMark(Mark.PAUSE, events).stream().map(it -> new Note(it, "is paused" + ending)))
        .flatMap(notes -> notes)
        .toList();
  }

  /// Has a dot for each call, and tells only of the latest commits and the last call.
  private static PictureRow foldedRow(Fold fold, List<Event> events) {
    List<List<Event>> calls = List.copyOf(groupInOrder(events, Event::activity).values());
    Activity last = calls.getLast().getFirst().activity();
    String name = calls.size() == 1 ? last.title() : fold.caller() + ": " + calls.size() + " calls";
    String subject = calls.size() == 1 ? "" : "the last one ";
    List<Event> dots =
        events.stream().filter(it -> it.mark().isEnd() || it.mark() == Mark.COMMIT).toList();
    List<Note> notes =
        last(QUOTED_EVENTS, withMark(Mark.COMMIT, events)).stream()
            .map(it -> new Note(it, it.text()))
            .toList();
    return new PictureRow(
        fold.lane(),
        Kind.NOTE,
        name,
        dots.isEmpty() ? events : dots,
        subject + endingOf(calls.getLast()),
        notes);
  }

  private static List<Event> withMark(Mark mark, List<Event> events) {
    return events.stream().filter(it -> it.mark() == mark).toList();
  }

  private static <T> List<T> last(int count, List<T> list) {
    return list.subList(Math.max(0, list.size() - count), list.size());
  }
}
