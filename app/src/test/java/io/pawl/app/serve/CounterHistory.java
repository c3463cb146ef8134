// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A linearizability checker for a counter that starts at 0 and that clients increment with
 * compare-and-set.
 *
 * <p>Each value is written exactly once, so the values determine the order of the writes. No search
 * is needed to decide whether every operation could have taken effect at a single instant between
 * its start and its end.
 */
final class CounterHistory {
  private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

  /** The outcome of an operation. */
  enum Outcome {
    /** A read returned the value. */
    READ,
    /** A compare-and-set wrote the value. */
    WRITTEN,
    /** A compare-and-set that expected the value failed. */
    CAS_FAILED
  }

  /**
   * A completed operation.
   *
   * @param start when it started, from {@link System#nanoTime}
   * @param end when it ended
   */
  record Operation(Outcome outcome, long value, long start, long end) {}

  void add(Outcome outcome, long value, long start, long end) {
    operations.add(new Operation(outcome, value, start, end));
  }

  long highest() {
    return operations.stream().mapToLong(Operation::value).max().orElse(0);
  }

  /**
   * Returns why the history is not linearizable, or empty if it is.
   *
   * @param finalValue the final value of the counter
   */
  Optional<String> findViolation(long finalValue) {
    Map<Long, Long> writeStarts = new HashMap<>(Map.of(0L, Long.MIN_VALUE));
    for (Operation operation : operations) {
      if (operation.outcome == Outcome.WRITTEN
          && writeStarts.putIfAbsent(operation.value, operation.start) != null) {
        return Optional.of("%s wrote a value that was already written.".formatted(operation));
      }
    }
    if (writeStarts.size() != finalValue + 1) {
      return Optional.of(
          "%s writes succeeded, but the final value is %s."
              .formatted(writeStarts.size() - 1, finalValue));
    }
    List<Operation> byStart =
        operations.stream().sorted(Comparator.comparing(Operation::start)).toList();
    List<Operation> byEnd =
        operations.stream().sorted(Comparator.comparing(Operation::end)).toList();
    long highest = 0;
    int ended = 0;
    for (Operation operation : byStart) {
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

  /** Returns a lower bound on the counter once the operation has ended. */
  private static long lowerBoundAfter(Operation operation) {
    return operation.outcome == Outcome.CAS_FAILED ? operation.value + 1 : operation.value;
  }
}
