// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Ascii;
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
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The story of one run, which a failure tells as [text][TimelineText] and draws as a [Picture].
///
/// It consists of events, each of which belongs to an *activity*, such as an action, a call or an
/// incident. The text has a line for each event, and the picture has a row for each activity.
final class Timeline {
  private static final int MAX_VALUE_LENGTH = 200;
  private static final int MAX_CALLER_LENGTH = 40;

  private final Supplier<Duration> now;
  private final BooleanSupplier hasRunEnded;
  private final boolean showsInternals;
  private final List<Event> events = new ArrayList<>();

  /// Counts each start of a transaction, and each commit, for [#hideIfUneventful].
  private int signsOfWriting;

  /// What an activity is.
  enum Kind {
    /// An action that makes its calls on one node.
    ACTION,
    /// An action of a test that drives the whole cluster.
    DIRECTION,
    /// A transaction or a read.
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
    /// Any other event, such as the only one of an activity that takes no time.
    MOMENT,
    SUCCESS,
    FAILURE,
    /// A failure with `OUTCOME_UNKNOWN`.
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
    /// The name of the node, or a word such as `test` or `check`.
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

    /// Adds an event, unless the run has ended. Later events are only consequences of that end.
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

    /// Returns an activity that stands for this many other calls of the same caller.
    Activity standInForCalls(long count) {
      return new Activity("", Kind.CALL, count + " calls", caller);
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
    // Drop the zeros of a round duration, so that `1 h 0.000 s` becomes `1 h`.
    String amount = TimelineText.formatTime(duration).replace(" 0.000 s", "").replace(".000", "");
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

  List<Event> events() {
    return List.copyOf(events);
  }

  List<String> lines() {
    return TimelineText.allLines(events);
  }

  /// The text of a failure, which folds calls unless the test has asked for internals.
  String latestLines() {
    return TimelineText.latestLines(events, /* foldsCalls= */ !showsInternals);
  }
}
