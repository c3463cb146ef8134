// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Ascii;
import io.pawl.core.internal.replica.call.ApplicationException;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.VirtualTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The events of one run, as a failure reports them. */
final class Timeline {
  private static final int REPORTED_EVENTS = 300;
  private static final int MAX_VALUE_LENGTH = 200;

  private final VirtualTime time;
  private final boolean showsInternals;
  private final List<Event> events = new ArrayList<>();

  private record Event(long millis, String actor, String description) {
    String format() {
      return String.format(Locale.ROOT, "%8.3f s  %-5s %s", millis / 1e3, actor, description);
    }
  }

  Timeline(VirtualTime time, boolean showsInternals) {
    this.time = time;
    this.showsInternals = showsInternals;
  }

  /** Adds something that the application has done, or that has happened to it. */
  void record(Object actor, Object event) {
    events.add(new Event(time.millis(), String.valueOf(actor), String.valueOf(event)));
  }

  /** Adds something that Pawl has done by itself, if the test has asked for such events. */
  void recordInternal(Object actor, Supplier<String> event) {
    if (showsInternals) {
      record(actor, event.get());
    }
  }

  /** Describes how a call has ended, as the predicate of a sentence. */
  static String describeEnd(@Nullable Object value, @Nullable Throwable thrown) {
    if (thrown == null) {
      return value == null ? "succeeds" : "returns " + describe(value);
    }
    Throwable cause = ApplicationException.unwrap(Threads.causeOf(thrown));
    return cause instanceof Fault fault
        ? "fails with " + fault.sentinel()
        : "throws " + describe(cause);
  }

  static String describe(@Nullable Object value) {
    String full = value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
    return Ascii.truncate(full, MAX_VALUE_LENGTH, "...");
  }

  List<String> lines() {
    return events.stream().map(Event::format).toList();
  }

  String latestEvents() {
    int omitted = Math.max(0, events.size() - REPORTED_EVENTS);
    String latest = String.join("\n", lines().subList(omitted, events.size()));
    return omitted == 0 ? latest : "(%s earlier events)%n%s".formatted(omitted, latest);
  }
}
