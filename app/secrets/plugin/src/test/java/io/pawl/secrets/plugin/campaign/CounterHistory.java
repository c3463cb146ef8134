// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.ToLongFunction;

/**
 * A linearizability checker for a counter that starts at 0 and that clients increment with
 * compare-and-set.
 *
 * <p>Each value is written exactly once, so the values determine the order of the writes. No search
 * is needed to decide whether every operation could have taken effect at a single instant between
 * its start and its end.
 */
final class CounterHistory {
  private final Queue<Operation> completed = new ConcurrentLinkedQueue<>();
  private final Queue<Operation> unknown = new ConcurrentLinkedQueue<>();

  /** The outcome of an operation. */
  enum Outcome {
    /** A read returned the value. */
    READ,
    /** A compare-and-set wrote the value. */
    WRITTEN,
    /** A compare-and-set that expected the value failed. */
    CAS_FAILED,
    /** A compare-and-set may write the value at any time after its start, or never. */
    UNKNOWN
  }

  /**
   * An operation that a client has stopped waiting for.
   *
   * @param start when it started, from {@link System#nanoTime}
   * @param end when it ended
   */
  record Operation(Outcome outcome, long value, long start, long end) {}

  void add(Outcome outcome, long value, long start, long end) {
    (outcome == Outcome.UNKNOWN ? unknown : completed)
        .add(new Operation(outcome, value, start, end));
  }

  long completed() {
    return completed.size();
  }

  /** Returns why the history is not linearizable, or empty if it is. */
  Optional<String> findViolation() {
    Map<Long, Long> writeStarts = new HashMap<>(Map.of(0L, Long.MIN_VALUE));
    for (Operation operation : completed) {
      if (operation.outcome == Outcome.WRITTEN
          && writeStarts.putIfAbsent(operation.value, operation.start) != null) {
        return Optional.of("%s wrote a value that was already written.".formatted(operation));
      }
    }
    // A value that no client is known to have written is due to the earliest one that may have.
    List<Operation> candidates = sorted(unknown, Operation::start);
    candidates.forEach(write -> writeStarts.putIfAbsent(write.value, write.start));

    List<Operation> byEnd = sorted(completed, Operation::end);
    long highest = 0;
    int ended = 0;
    for (Operation operation : sorted(completed, Operation::start)) {
      for (; byEnd.get(ended).end < operation.start; ended++) {
        highest = Math.max(highest, lowerBoundAfter(byEnd.get(ended)));
      }
      if ((operation.value < highest && operation.outcome != Outcome.CAS_FAILED)
          || (operation.value == highest && operation.outcome == Outcome.WRITTEN)) {
        return Optional.of(
            "%s is stale: %s was observed before it started.".formatted(operation, highest));
      }
      if (writeStarts.getOrDefault(lowerBoundAfter(operation), Long.MAX_VALUE) > operation.end) {
        return Optional.of("%s observed a write that had not started.".formatted(operation));
      }
    }
    return Optional.empty();
  }

  private static List<Operation> sorted(
      Queue<Operation> operations, ToLongFunction<Operation> key) {
    return operations.stream().sorted(Comparator.comparingLong(key)).toList();
  }

  /** Returns a lower bound on the counter once the operation has ended. */
  private static long lowerBoundAfter(Operation operation) {
    return operation.outcome == Outcome.CAS_FAILED ? operation.value + 1 : operation.value;
  }
}
