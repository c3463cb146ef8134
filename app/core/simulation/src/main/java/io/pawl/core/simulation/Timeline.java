// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.call.ApplicationException;
import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Proposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The story of one run, which a failure tells as text and draws as a [Picture].
///
/// It consists of events, each of which belongs to an *activity*, such as an action, a call or an
/// incident. The text has a line for each event, and the picture has a row for each activity.
final class Timeline {
  private static final int REPORTED_EVENTS = 300;
  private static final int MAX_VALUE_LENGTH = 200;
  private static final int MAX_CALLER_LENGTH = 40;

  /// The text folds longer sequences of calls that no action caused.
  private static final int MAX_UNFOLDED_CALLS = 2;

  private final Supplier<Duration> now;
  private final BooleanSupplier hasRunEnded;
  private final boolean showsInternals;
  private final List<Event> events = new ArrayList<>();

  /// Counts each start of a transaction, and each commit.
  private int signsOfWriting;

  /// What an activity is.
  enum Kind {
    ACTION,
    /// An action that controls the whole cluster.
    DIRECTION,
    CALL,
    WATCH,
    /// An incident during which its node is down or partitioned.
    OUTAGE,
    INCIDENT,
    ROTATION,
    /// A moment that concerns all nodes.
    MILESTONE,
    NOTE
  }

  /// What an event means for its activity.
  enum Mark {
    START,
    RERUN,
    /// The first member has applied a transaction's writes, which may be after its call has failed.
    COMMIT,
    PAUSE,
    RESUMPTION,
    MOMENT,
    SUCCESS,
    FAILURE,
    DOUBT;

    boolean isEnd() {
      return this == SUCCESS || this == FAILURE || this == DOUBT;
    }
  }

  /// @param predicate continues a sentence that begins with the activity's name
  /// @param details continues the predicate. It is evaluated only when the timeline is read, so it
  ///   can tell what happened later
  record Event(
      Duration time, Activity activity, Mark mark, String predicate, Supplier<String> details) {

    String text() {
      return predicate + details.get();
    }
  }

  /// Something that happens on a node, or in the test. Compared by identity.
  final class Activity {
    final String actor;
    final Kind kind;
    final String name;

    /// The activity whose code has started this one.
    final Optional<Activity> caller;

    private Activity(String actor, Kind kind, String name, Optional<Activity> caller) {
      this.actor = actor;
      this.kind = kind;
      this.name = name;
      this.caller = caller;
    }

    void record(Mark mark, String predicate) {
      record(mark, predicate, () -> "");
    }

    /// Adds an event, unless it is only a consequence of the run's end.
    void record(Mark mark, String predicate, Supplier<String> details) {
      if (mark == Mark.COMMIT) {
        signsOfWriting++;
      }
      if (!hasRunEnded.getAsBoolean()) {
        events.add(new Event(now.get(), this, mark, predicate, details));
      }
    }

    void recordEnd(@Nullable Object value, @Nullable Throwable thrown) {
      recordEnd(value, thrown, () -> "");
    }

    void recordEnd(@Nullable Object value, @Nullable Throwable thrown, Supplier<String> details) {
      record(thrown == null ? Mark.SUCCESS : markOf(thrown), describeEnd(value, thrown), details);
    }

    /// Its name, after that of its caller.
    String title() {
      return caller.isPresent() ? callerName() + ": " + name : name;
    }

    String callerName() {
      return caller
          .map(it -> Ascii.truncate(it.name, MAX_CALLER_LENGTH, "..."))
          .orElse("a callback");
    }

    /// Whether this is a call that no action caused, such as one of the setup or of a check.
    boolean isBackgroundCall() {
      return kind == Kind.CALL
          && caller.filter(it -> it.kind == Kind.ACTION || it.kind == Kind.DIRECTION).isEmpty();
    }
  }

  Timeline(Supplier<Duration> now, BooleanSupplier hasRunEnded, boolean showsInternals) {
    this.now = now;
    this.hasRunEnded = hasRunEnded;
    this.showsInternals = showsInternals;
  }

  /// Returns an activity that has no events yet.
  Activity newActivity(Object actor, Kind kind, String name) {
    return new Activity(String.valueOf(actor), kind, name, Optional.empty());
  }

  /// Records the start of a call of the database.
  Activity startCall(Object node, CallMode mode, Optional<Activity> caller) {
    String name =
        switch (mode) {
          case TRANSACT -> "a transaction";
          case READ -> "a read";
          case READ_STALE -> "a stale read";
        };
    if (mode == CallMode.TRANSACT) {
      signsOfWriting++;
    }
    Activity call = new Activity(String.valueOf(node), Kind.CALL, name, caller);
    call.record(Mark.START, "starts");
    return call;
  }

  void recordAdvanceOfClock(Duration duration) {
    String amount = format(duration).replace(" 0.000 s", "").replace(".000", "");
    record("clock", Kind.MILESTONE, "advances by " + amount);
  }

  /// Records an activity that takes no time.
  @CanIgnoreReturnValue
  Activity record(Object actor, Kind kind, Object description) {
    Activity activity = newActivity(actor, kind, String.valueOf(description));
    activity.record(Mark.MOMENT, "");
    return activity;
  }

  /// Adds something that Pawl has done by itself, if the test has asked for such events.
  void recordInternal(Object actor, Supplier<String> event) {
    if (showsInternals) {
      record(actor, Kind.NOTE, event.get());
    }
  }

  /// Runs one of the simulation's own checks, and then forgets its events. They stay if the check
  /// fails, or if the application has started or committed a transaction meanwhile, which may
  /// explain a later failure.
  void hideIfUneventful(Runnable check) {
    int eventsBefore = events.size();
    int signsBefore = signsOfWriting;
    check.run();
    if (!showsInternals && signsOfWriting == signsBefore) {
      events.subList(eventsBefore, events.size()).clear();
    }
  }

  private static Mark markOf(Throwable thrown) {
    return Failures.causeOf(thrown) instanceof Fault fault
            && fault.sentinel() == CoreError.OUTCOME_UNKNOWN
        ? Mark.DOUBT
        : Mark.FAILURE;
  }

  /// Describes how a call has ended, as the predicate of a sentence.
  static String describeEnd(@Nullable Object value, @Nullable Throwable thrown) {
    if (thrown == null) {
      return value == null ? "succeeds" : "returns " + describe(value);
    }
    Throwable cause = ApplicationException.unwrap(Failures.causeOf(thrown));
    return cause instanceof Fault fault
        ? "fails with " + fault.sentinel()
        : "throws " + describe(cause);
  }

  static String describe(@Nullable Object value) {
    return Excerpt.of(value, MAX_VALUE_LENGTH);
  }

  /// The type of a proposal's command, such as `Register`.
  static String commandOf(Proposal proposal) {
    return proposal.command().getClass().getSimpleName();
  }

  /// Formats a time as in `0.270 s` or `30 d 1 h 12.000 s`.
  static String format(Duration time) {
    String days = time.toDays() == 0 ? "" : time.toDays() + " d ";
    String hours = time.toHoursPart() == 0 ? "" : time.toHoursPart() + " h ";
    String minutes = time.toMinutesPart() == 0 ? "" : time.toMinutesPart() + " min ";
    double seconds = time.minusMinutes(time.toMinutes()).toMillis() / 1e3;
    return days + hours + minutes + String.format(Locale.ROOT, "%.3f s", seconds);
  }

  List<Event> events() {
    return List.copyOf(events);
  }

  List<String> lines() {
    return linesOf(eventsInText());
  }

  /// The text of a failure, which folds calls unless the test has asked for internals.
  String latestLines() {
    List<Event> all = showsInternals ? eventsInText() : folded(eventsInText());
    int omitted = Math.max(0, all.size() - REPORTED_EVENTS);
    String latest = String.join("\n", linesOf(all.subList(omitted, all.size())));
    return omitted == 0 ? latest : "(%s earlier events)%n%s".formatted(omitted, latest);
  }

  /// Leaves out the start of a call, which follows from the line before.
  private List<Event> eventsInText() {
    return events.stream()
        .filter(it -> it.activity().kind != Kind.CALL || it.mark() != Mark.START)
        .toList();
  }

  /// Shortens each sequence of events that come from the background calls of one caller.
  private List<Event> folded(List<Event> all) {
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

  private List<Event> withOnlyLastCall(List<Event> sequence) {
    long calls = sequence.stream().map(Event::activity).distinct().count();
    if (calls <= MAX_UNFOLDED_CALLS) {
      return sequence;
    }
    Activity last = sequence.getLast().activity();
    Activity others = new Activity("", Kind.CALL, (calls - 1) + " calls", last.caller);
    Event summary =
        new Event(sequence.getFirst().time(), others, Mark.MOMENT, "are folded", () -> "");
    return Stream.concat(
            Stream.of(summary), sequence.stream().filter(it -> it.activity().equals(last)))
        .toList();
  }

  private static List<String> linesOf(List<Event> shown) {
    int width = shown.stream().mapToInt(it -> format(it.time()).length()).reduce(10, Math::max);
    return shown.stream()
        .map(it -> Strings.padStart(format(it.time()), width, ' ') + "  " + sentenceOf(it))
        .toList();
  }

  private static String sentenceOf(Event event) {
    Activity activity = event.activity();
    String indent = activity.kind == Kind.CALL ? "   " : "";
    return "%-5s %s%s %s"
        .formatted(activity.actor, indent, activity.title(), event.text())
        .stripTrailing();
  }
}
