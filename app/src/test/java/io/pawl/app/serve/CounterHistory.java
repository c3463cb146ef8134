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
  private final Queue<Seen> all = new ConcurrentLinkedQueue<>();

  /** The outcome of an operation. */
  enum Shown {
    /** A read returned the value. */
    READ,
    /** A compare-and-set wrote the value. */
    WRITTEN,
    /** A compare-and-set that expected the value failed. */
    REFUSED
  }

  /**
   * A completed operation.
   *
   * @param from when it started, from {@link System#nanoTime}
   * @param to when it ended
   */
  record Seen(Shown shown, long number, long from, long to) {}

  void add(Shown shown, long number, long from, long to) {
    all.add(new Seen(shown, number, from, to));
  }

  long newest() {
    return all.stream().mapToLong(Seen::number).max().orElse(0);
  }

  /**
   * Returns why the history is not linearizable, or empty if it is.
   *
   * @param last the final value of the counter
   */
  Optional<String> flaw(long last) {
    Map<Long, Long> begins = new HashMap<>(Map.of(0L, Long.MIN_VALUE));
    for (Seen seen : all) {
      if (seen.shown == Shown.WRITTEN && begins.putIfAbsent(seen.number, seen.from) != null) {
        return Optional.of("%s wrote a value that was already written.".formatted(seen));
      }
    }
    if (begins.size() != last + 1) {
      return Optional.of(
          "%s writes succeeded, but the final value is %s.".formatted(begins.size() - 1, last));
    }
    List<Seen> byBegin = all.stream().sorted(Comparator.comparing(Seen::from)).toList();
    List<Seen> byEnd = all.stream().sorted(Comparator.comparing(Seen::to)).toList();
    long newest = 0;
    int ended = 0;
    for (Seen seen : byBegin) {
      for (; byEnd.get(ended).to < seen.from; ended++) {
        newest = Math.max(newest, leastAfter(byEnd.get(ended)));
      }
      if ((seen.number < newest && seen.shown != Shown.REFUSED)
          || (seen.number == newest && seen.shown == Shown.WRITTEN)) {
        return Optional.of(
            "%s is stale: %s was observed before it started.".formatted(seen, newest));
      }
      if (begins.getOrDefault(leastAfter(seen), Long.MAX_VALUE) > seen.to) {
        return Optional.of("%s observed a write that had not started.".formatted(seen));
      }
    }
    return Optional.empty();
  }

  /** Returns a lower bound on the counter once the operation has ended. */
  private static long leastAfter(Seen seen) {
    return seen.shown == Shown.REFUSED ? seen.number + 1 : seen.number;
  }
}
