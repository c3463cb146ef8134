// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.offline.NonceReport;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.seal.Envelope;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every member encrypts under the same key, so each needs its own registered epochs. */
@Tag("faults")
final class ConcurrentWritersTest {
  private static final int WRITES_PER_PHASE = 20;

  @TempDir Path directory;

  @Test
  void three_members_write_through_restarts_and_rotations_without_repeating_a_nonce()
      throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "rocksdb", "mvstore", "rocksdb")) {
      PawlClient operator = cluster.client(0);
      for (int restarted = 0; restarted < cluster.size(); restarted++) {
        writeOnAllMembers(
            cluster,
            "during-" + restarted,
            () -> assertThat(operator.rotateKey(Purpose.STORAGE).key()).isPositive());
        writeOnAllMembers(cluster, "before-" + restarted, () -> {});
        cluster.stop(restarted);
        cluster.start(restarted);
        cluster.awaitReady();
        writeOnAllMembers(cluster, "after-" + restarted, () -> {});
      }
      List<Path> data =
          IntStream.range(0, cluster.size()).mapToObj(i -> cluster.node(i).data).toList();
      ClusterId id = cluster.node(0).clusterId();
      cluster.stopAll();

      NonceReport report = NonceReport.of(data, new KekLocation.InFile(cluster.node(0).kek));
      assertThat(report.problems()).isEmpty();
      assertThat(report.envelopes()).isGreaterThanOrEqualTo(9L * cluster.size() * WRITES_PER_PHASE);
      assertEveryMemberHasEncrypted(cluster.node(0), id);
    }
  }

  private static void assertEveryMemberHasEncrypted(TestNode node, ClusterId id)
      throws IOException {
    List<Envelope> envelopes = new ArrayList<>();
    try (LocalStore store = node.openStore(id)) {
      State tables = Features.CATALOG.state(store);
      StatePage<ValueTable.Listed> values =
          ValueTable.listAll(tables, Optional.empty(), Integer.MAX_VALUE);
      assertThat(values.hasMore()).isFalse();
      for (ValueTable.Listed value : values.items()) {
        envelopes.add(
            Envelope.decode(
                    ValueTable.envelope(
                            tables, value.name(), value.history().newest().orElseThrow())
                        .orElseThrow())
                .orElseThrow());
      }
    }
    assertThat(envelopes.stream().map(envelope -> envelope.nonce().slot()).distinct()).hasSize(3);
  }

  private static void writeOnAllMembers(
      TestCluster cluster, String phase, Runnable concurrentAction) {
    List<CompletableFuture<Void>> writers = new ArrayList<>();
    for (int i = 0; i < cluster.size(); i++) {
      TestHttpClient member = cluster.member(i);
      String prefix = phase + "/" + i + "/";
      Runnable writer =
          () -> {
            for (int n = 0; n < WRITES_PER_PHASE; n++) {
              assertThat(member.put(prefix + n, TestCluster.SECRET + n).statusCode())
                  .isEqualTo(204);
            }
          };
      writers.add(CompletableFuture.runAsync(writer, task -> new Thread(task, "writer").start()));
    }
    concurrentAction.run();
    writers.forEach(CompletableFuture::join);
  }
}
