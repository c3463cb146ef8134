// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.pawl.campaign.check.Recovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The counts and recovery times that a campaign reports.
final class Figures {
  private static final Duration RECOVERY_GOAL = Duration.ofSeconds(10);

  private final List<Integer> sizes = new ArrayList<>();
  private final List<Result> results = new ArrayList<>();

  /// A round that has passed all checks.
  ///
  /// @param failover how long a healthy majority took to accept a write, if it had to
  /// @param restarts how many processes exited by themselves
  record Result(
      Round round, Optional<Duration> failover, Recovery recovery, long operations, int restarts) {}

  void add(Plan plan) {
    sizes.add(plan.engines().size());
  }

  void add(Result result) {
    results.add(result);
  }

  @Override
  public String toString() {
    List<Round> rounds = results.stream().map(Result::round).toList();
    List<Recovery> recoveries = results.stream().map(Result::recovery).toList();
    return """
    Rounds passed: %s
    Clusters by size: %s
    Rounds by transition: %s
    Faults by kind: %s
    Client operations: %s
    Processes that exited and were restarted: %s
    First write during a tolerated fault: %s
    First write after a fault: %s
    All members ready after a fault: %s
    """
        .formatted(
            rounds.size(),
            count(sizes.stream()),
            count(rounds.stream().map(Round::transition)),
            count(rounds.stream().flatMap(it -> it.faults().stream()).map(Round.Fault::kind)),
            results.stream().mapToLong(Result::operations).sum(),
            results.stream().mapToInt(Result::restarts).sum(),
            summarize(results.stream().flatMap(result -> result.failover().stream())),
            summarize(recoveries.stream().map(Recovery::writable)),
            summarize(recoveries.stream().map(Recovery::ready)));
  }

  private static <T extends Comparable<T>> String count(Stream<T> choices) {
    return choices
        .collect(groupingBy(choice -> choice, TreeMap::new, counting()))
        .entrySet()
        .stream()
        .map(entry -> "%s (%s)".formatted(Scenario.word(entry.getKey()), entry.getValue()))
        .collect(joining(", "));
  }

  private static String summarize(Stream<Duration> times) {
    List<Duration> sorted = times.sorted().toList();
    if (sorted.isEmpty()) {
      return "not measured";
    }
    return "median %s, maximum %s, %s of %s above %s"
        .formatted(
            seconds(sorted.get(sorted.size() / 2)),
            seconds(sorted.getLast()),
            sorted.stream().filter(time -> time.compareTo(RECOVERY_GOAL) > 0).count(),
            sorted.size(),
            seconds(RECOVERY_GOAL));
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }
}
