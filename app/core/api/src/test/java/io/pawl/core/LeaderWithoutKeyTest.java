// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.KekError;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A leader cannot admit the commits under a raft key that it is unable to unwrap.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class LeaderWithoutKeyTest {
  private static final int SIZE = 3;

  /// How the leader's key service fails.
  enum Outage {
    REFUSES,
    HANGS
  }

  @ParameterizedTest
  @EnumSource
  void writes_resume_under_another_leader(Outage outage, @TempDir Path home) {
    List<FaultyKek> keks = Stream.generate(FaultyKek::new).limit(SIZE).toList();
    CompletableFuture<Void> repaired = new CompletableFuture<>();
    try (Nodes nodes = new Nodes(home, SIZE)) {
      nodes.startAll(node -> nodes.builder(node).kek(new KekSource(() -> keks.get(node))));
      int leader = nodes.leader();
      Database follower = nodes.database((leader + 1) % SIZE);
      keks.get(leader).beforeUnwrap =
          () -> {
            if (outage == Outage.REFUSES && !repaired.isDone()) {
              throw KekError.KEK_UNAVAILABLE.fault("The key service has refused the request.");
            }
            repaired.join();
          };

      try {
        follower.keys().rotate(DataKey.Purpose.RAFT);

        assertThat(
                follower
                    .withTimeout(Deadline.TIMEOUT)
                    .async()
                    .run(tx -> tx.put(Ledger.ENTRIES, "key", "value")))
            .as("A write under the new key")
            .succeedsWithin(Deadline.TIMEOUT);
        assertThat(nodes.leader()).isNotEqualTo(leader);
      } finally {
        repaired.complete(null);
      }

      nodes.get(leader).awaitReady(Deadline.TIMEOUT);
      assertThat(join(Ledger.get(nodes.database(leader), "key"))).contains("value");
    }
  }
}
