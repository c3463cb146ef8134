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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The story of one run, which a failure tells as text and draws as a [Picture].
///
/// It consists of events, each of which belongs to an *activity*, such as an action, a call or an
/// incident. The text has a line for each event, and the picture has a row for each activity.
final class Timeline {
  private static final int REPORTED_EVENTS = 300;
  private static final int MAX_VALUE_LENGTH = 200;
  private static final int MAX_CALLER_LENGTH = 40;

  private final Supplier<Duration> now;
  private final BooleanSupplier hasRunEnded;
  private final boolean showsInternals;
  private final List<Event> events = new ArrayList<>();
  private int transactions;

  /// What an activity is.
  enum Kind {
    ACTION,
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
    MOMENT,
    SUCCESS,
    FAILURE,
    DOUBT;

    boolean isEnd() {
      return this == SUCCESS || this == FAILURE || this == DOUBT;
    }
  }

  /// @param predicate continues a sentence that begins with the activity's name
  record Event(Duration time, Activity activity, Mark mark, String predicate) {}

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

    /// Adds an event, unless it is only a consequence of the run's end.
    void record(Mark mark, String predicate) {
      if (!hasRunEnded.getAsBoolean()) {
        events.add(new Event(now.get(), this, mark, predicate));
      }
    }

    void recordEnd(@Nullable Object value, @Nullable Throwable thrown) {
      record(thrown == null ? Mark.SUCCESS : markOf(thrown), describeEnd(value, thrown));
    }

    /// Its name, after that of its caller.
    String title() {
      return caller
          .map(it -> Ascii.truncate(it.name, MAX_CALLER_LENGTH, "...") + ": " + name)
          .orElse(name);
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
      transactions++;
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
  /// fails, or if the application has started a transaction meanwhile, which may explain a later
  /// failure.
  void hideIfUneventful(Runnable check) {
    int eventsBefore = events.size();
    int transactionsBefore = transactions;
    check.run();
    if (!showsInternals && transactions == transactionsBefore) {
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
    String full = value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
    return Ascii.truncate(full, MAX_VALUE_LENGTH, "...");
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

  /// Leaves out the start of a call, which follows from the line before.
  List<String> lines() {
    int width = events.stream().mapToInt(it -> format(it.time()).length()).reduce(10, Math::max);
    return events.stream()
        .filter(it -> it.activity().kind != Kind.CALL || it.mark() != Mark.START)
        .map(it -> Strings.padStart(format(it.time()), width, ' ') + "  " + sentenceOf(it))
        .toList();
  }

  private static String sentenceOf(Event event) {
    Activity activity = event.activity();
    String indent = activity.kind == Kind.CALL ? "   " : "";
    return "%-5s %s%s %s"
        .formatted(activity.actor, indent, activity.title(), event.predicate())
        .stripTrailing();
  }

  String latestLines() {
    List<String> lines = lines();
    int omitted = Math.max(0, lines.size() - REPORTED_EVENTS);
    String latest = String.join("\n", lines.subList(omitted, lines.size()));
    return omitted == 0 ? latest : "(%s earlier events)%n%s".formatted(omitted, latest);
  }
}
