// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SingleFlightTest {
  @Test
  void callers_share_a_query_only_while_it_is_in_flight() {
    SingleFlight<String> queries = new SingleFlight<>();
    CompletableFuture<String> slow = new CompletableFuture<>();
    CompletableFuture<String> first = queries.run(() -> slow);
    CompletableFuture<String> second = queries.run(() -> completedFuture("second"));

    slow.complete("first");

    assertThat(first).isCompletedWithValue("first");
    assertThat(second).isCompletedWithValue("first");
    assertThat(queries.run(() -> completedFuture("third"))).isCompletedWithValue("third");
  }
}
