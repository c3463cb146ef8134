// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataKey.Purpose;
import io.pawl.domain.fault.KekError;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts nodes that need more keys than their key service unwraps in a row. A node that started
/// over after each refusal would never become ready.
@Tag("faults")
final class KekRateLimitTest {
  /// How many requests in a row the key service admits, before it refuses one.
  private static final int BURST = 5;

  private static final int ROTATIONS = 8;

  /// Enough to unwrap each key several times. Only a node that makes no progress needs more.
  private static final int MAX_REQUESTS = 50;

  @Test
  void a_member_restarts_and_a_node_joins_under_a_rate_limit(@TempDir Path directory) {
    try (Nodes nodes = new Nodes(directory, 2)) {
      nodes.start(0).awaitReady(Deadline.TIMEOUT);
      for (int i = 0; i < ROTATIONS; i++) {
        nodes.database(0).keys().rotate(Purpose.STORAGE);
      }

      assertStartsUnderRateLimit(nodes, 0);
      assertStartsUnderRateLimit(nodes, 1);
    }
  }

  private static void assertStartsUnderRateLimit(Nodes nodes, int index) {
    AtomicInteger requests = new AtomicInteger();
    FaultyKek kek = new FaultyKek();
    kek.beforeUnwrap =
        () -> {
          if (requests.incrementAndGet() % (BURST + 1) == 0) {
            throw KekError.KEK_UNAVAILABLE.fault("The key service returned HTTP 429.");
          }
        };

    Node node = nodes.start(index, nodes.builder(index).kek(new KekSource(() -> kek)));

    Deadline.await(
        () -> "the node is ready: " + node.health(),
        () -> {
          assertThat(requests).as("Requests to the key service").hasValueLessThan(MAX_REQUESTS);
          return node.health().isReady();
        });
    assertThat(requests).as("Requests to the key service").hasValueGreaterThan(BURST);
  }
}
