// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.jobs.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Calls that arrive faster than their row can commit them, on members chosen at random.
final class OverloadTest {
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  /// Long enough for the first calls to time out.
  private static final Duration PERIOD = TIMEOUT.multipliedBy(2);

  private final List<CompletableFuture<Void>> calls = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void an_overloaded_row_keeps_its_rate_and_the_excess_times_out(int overload) {
    FairnessTest.simulate(cluster -> {
      long capacity = capacity(cluster);

      offer(cluster, overload * capacity);
      long before = commits();
      offer(cluster, overload * capacity);

      assertThat(commits() - before).isGreaterThanOrEqualTo(capacity * 9 / 10);
      cluster.await(cluster.after(PERIOD));
      assertThat(calls.stream().map(OverloadTest::failureOf).filter(it -> !it.isEmpty()))
          .allMatch(it -> it.matches("(?s)(TRANSACTION_TIMED_OUT|OUTCOME_UNKNOWN).*"))
          .anyMatch(it -> it.contains("Other transactions have claimed the same rows"));
    });
  }

  /// The commits in one period, if a few callers each wait for their previous call.
  private static long capacity(SimulatedCluster cluster) {
    return FairnessTest.compete(cluster, PERIOD, FairnessTest::increment).stream()
        .mapToLong(commits -> commits - 1) // The last call ends after the period.
        .sum();
  }

  /// Starts this many calls, spread evenly over one period.
  private void offer(SimulatedCluster cluster, long count) {
    for (long i = 0; i < count; i++) {
      calls.add(cluster.database().withTimeout(TIMEOUT).async().run(FairnessTest::increment));
      cluster.await(cluster.after(PERIOD.dividedBy(count)));
    }
  }

  private long commits() {
    return calls.stream().filter(it -> it.isDone() && !it.isCompletedExceptionally()).count();
  }

  private static String failureOf(CompletableFuture<Void> call) {
    return call.handle((done, thrown) ->
            thrown == null ? "" : String.valueOf(Failures.causeOf(thrown).getMessage()))
        .getNow("The call has not ended.");
  }
}
