// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Runnables;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Why a node that has not halted says that it is not ready.
@Execution(ExecutionMode.CONCURRENT)
final class HealthTest {
  private final FaultyEngine engine = new FaultyEngine();

  @TempDir Path home;

  @Test
  void a_node_without_a_cluster_says_what_each_peer_lacks_and_gives_its_advice_once() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.expect("0123456789abcdef");
      nodes.start(0);
      Node node = nodes.start(1);

      awaitProblem(node, nodes.http(0) + ": no cluster yet.", nodes.http(2) + ": cannot connect.");

      assertThatThrownBy(() -> node.awaitReady(Duration.ZERO))
          .hasMessageStartingWith("NODE_NOT_READY")
          .hasMessageContaining(nodes.http(2) + ": cannot connect.")
          .hasMessageNotContainingAny("NOT_INITIALIZED", "`NodeBuilder.create`");

      nodes.start(2);
      awaitProblem(node, "Waiting to join database 0123456789abcdef.", "No peer has any data.");

      node.close();
      assertThat(node.health().problems()).containsExactly("This member is shutting down.");
      assertThat(node.health().haltCause()).isEmpty();
    }
  }

  @Test
  @Tag("faults")
  void a_node_without_a_quorum_names_the_members_that_it_cannot_reach_and_why() {
    TestCa ca = new TestCa(home, "members");
    try (Nodes nodes = new Nodes(home, 2)) {
      List<TlsFiles> files = List.of(ca.issueForServer("n0"), ca.issueForServer("n1"));
      nodes.startAll(node -> nodes.builderWithTls(node, files.get(node), ca));
      Node node = nodes.get(0);
      Deadline.await(() -> node.health().isReady());
      String unreachable = "n1 is unreachable at " + nodes.http(1);

      nodes.stop(1);
      awaitProblem(node, "No leader is known.", unreachable + ": cannot connect.");
      assertThat(node.metrics().rows()).hasValue(0);

      TestCa other = new TestCa(home, "others");
      nodes.start(1, nodes.builderWithTls(1, other.issueForServer("n1"), other));
      awaitProblem(node, "No leader is known.", unreachable + ": TLS handshake failed.");
    }
  }

  @Test
  @Tag("faults")
  void a_node_says_that_it_is_repairing_itself_and_keeps_its_counters() {
    CompletableFuture<Void> mayRebuild = new CompletableFuture<>();
    try (Nodes nodes = new Nodes(home, 1)) {
      Node node = startWithOneRow(nodes);
      node.database().compact(); // The member then rebuilds its store before it starts.
      engine.beforeOpen = () -> join(mayRebuild);
      engine.beforeScrub =
          () -> {
            engine.beforeScrub = Runnables.doNothing();
            throw StoreError.STORE_CORRUPTED.fault("Checksum mismatch.");
          };

      awaitProblem(node, "to repair damaged files");
      assertThat(node.metrics().rows()).isEmpty();
      assertThat(node.metrics().commits()).isEqualTo(1);

      mayRebuild.complete(null);
      node.awaitReady(TIMEOUT);
      assertThat(node.metrics().rows()).hasValue(1);
      assertThat(node.metrics().commits()).isEqualTo(1);
    }
  }

  @Test
  @Tag("faults")
  void a_node_whose_store_is_beyond_repair_waits_for_an_operator() {
    try (Nodes nodes = new Nodes(home, 1)) {
      Node node = startWithOneRow(nodes);
      Runnable corruption =
          () -> {
            throw StoreError.STORE_CORRUPTED.fault("Checksum mismatch.");
          };
      engine.beforeOpen = corruption;
      engine.beforeScrub = corruption;

      awaitProblem(node, StoreError.STORE_CORRUPTED.description(), "no other member to repair");
    }
  }

  @Test
  @Tag("faults")
  void a_node_says_that_it_is_waiting_for_its_kek() {
    FaultyKek kek = new FaultyKek();
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll();
      kek.beforeUnwrap =
          () -> {
            throw KekError.KEK_UNAVAILABLE.fault("The key service has timed out.");
          };

      Node node = nodes.start(0, nodes.builder(0).kek(new KekSource(() -> kek)));

      awaitProblem(node, "Waiting for the KEK. The key service has timed out.");
    }
  }

  @Test
  @Tag("faults")
  void a_node_whose_disk_hangs_becomes_unready_and_still_responds() {
    CompletableFuture<Void> diskResponds = new CompletableFuture<>();
    try (Nodes nodes = new Nodes(home, 1)) {
      Node node = startWithOneRow(nodes);
      engine.beforeCommit = () -> join(diskResponds);
      CompletableFuture<Void> write = FaultyEngine.overflowMemtable(node.database());

      Deadline.await(() -> !node.health().isReady());
      assertThat(node.metrics().commits()).isEqualTo(1);

      diskResponds.complete(null);
      join(write);
      node.awaitReady(TIMEOUT);
    }
  }

  private Node startWithOneRow(Nodes nodes) {
    nodes.startAll(
        node -> engine.installIn(nodes.builder(node)).scrubInterval(Duration.ofSeconds(1)));
    join(Ledger.put(nodes.database(0), "key", "value"));
    return nodes.get(0);
  }

  private static void awaitProblem(Node node, String... parts) {
    Deadline.await(
        () -> Stream.of(parts).allMatch(String.join(" ", node.health().problems())::contains));
    assertThat(node.health().haltCause()).isEmpty();
  }
}
