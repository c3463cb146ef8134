// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Neither a recovery nor a restore leaves two clusters that serve at the same addresses.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SplitClusterTest {
  private static final String SUPERSEDED = "has superseded its cluster";

  @TempDir Path home;

  @Test
  void a_forced_recovery_is_refused_although_the_majority_responds_slowly() throws IOException {
    try (Nodes nodes = new Nodes(home, 3);
        SlowProxy first = new SlowProxy(nodes.http(1));
        SlowProxy second = new SlowProxy(nodes.http(2))) {
      List<String> http = List.of(nodes.http(0), first.address(), second.address());
      IntFunction<NodeBuilder> builders =
          node ->
              nodes
                  .builder(node)
                  .advertise(nodes.raft(node), http.get(node))
                  .peers(http.toArray(String[]::new));
      nodes.startAll(builders);
      nodes.stop(0);
      join(Ledger.put(nodes.database(1), "owner", "bob"));
      first.delayNewConnections(Duration.ofSeconds(3));
      second.delayNewConnections(Duration.ofSeconds(3));

      // The leader cannot reach this port, so only the responses can reveal the quorum.
      NodeBuilder cutOff =
          builders
              .apply(0)
              .listen(Nodes.addresses(1).get(0), nodes.http(0))
              .limits(NodeBuilder.DEFAULT_LIMITS);

      assertThatThrownBy(cutOff::forceRecovery).hasMessageStartingWith("RECOVERY_REFUSED");
      assertThat(Node.databaseIdOf(nodes.data(0))).contains(nodes.id());
    }
  }

  @Test
  void a_forced_recovery_is_refused_while_a_member_waits_for_its_kek() {
    try (Nodes nodes = clusterWithEntry()) {
      nodes.stopAll();
      FaultyKek kek = new FaultyKek();
      kek.beforeUnwrap =
          () -> {
            throw KekError.KEK_UNAVAILABLE.fault("The key service is down.");
          };
      nodes.start(1, nodes.builder(1).kek(new KekSource(() -> kek)));

      assertThatThrownBy(nodes.builder(0)::forceRecovery)
          .hasMessageContainingAll("RECOVERY_REFUSED", nodes.http(1) + " (KEK_UNAVAILABLE)");
    }
  }

  @Test
  void machines_that_return_after_a_forced_recovery_acknowledge_no_write() {
    try (Nodes nodes = clusterWithEntry()) {
      nodes.stopAll();
      assertThatThrownBy(nodes.builder(0)::recover)
          .hasMessageStartingWith("RECOVERY_UNSAFE")
          .hasMessageNotContainingAny("forc", "Forc");
      String successor = nodes.builder(0).forceRecovery();
      nodes.start(0, nodes.builder(0).database(successor)).awaitReady(TIMEOUT);

      nodes.start(1);
      nodes.start(2);
      CompletableFuture<?> write = Ledger.put(nodes.database(1), "owner", "carol");

      assertThat(nodes.awaitProblem(1, successor))
          .contains(SUPERSEDED, "To keep the successor", "To keep this cluster");
      nodes.awaitProblem(2, SUPERSEDED);
      nodes.stop(1);
      assertThatThrownBy(() -> join(write)).isNotInstanceOf(AssertionError.class);
      assertThatThrownBy(nodes.builder(1)::recover).hasMessageStartingWith("ALREADY_RECOVERED");

      nodes
          .start(1, nodes.builder(1).database(successor).data(home.resolve("empty")))
          .awaitReady(TIMEOUT);
      assertThat(join(Ledger.get(nodes.database(1), "owner"))).contains("alice");
    }
  }

  @Test
  void a_rolling_restore_stops_the_old_cluster_which_can_be_kept_without_loss() throws IOException {
    try (Nodes nodes = clusterWithEntry()) {
      nodes.get(0).backUp(home.resolve("backup"));
      nodes.stop(0);
      join(Ledger.put(nodes.database(1), "owner", "bob"));

      NodeBuilder restored = nodes.builderWithoutId(0).data(home.resolve("restored"));
      nodes.start(0, restored.database(restored.restore(home.resolve("backup"))));
      nodes.awaitProblem(1, SUPERSEDED);
      nodes.awaitProblem(2, SUPERSEDED);

      nodes.stop(0);
      nodes.start(2);
      nodes.awaitProblem(2, SUPERSEDED);

      assertThat(recoverOnNewestLog(nodes)).isEqualTo(nodes.id());
      nodes.wipe(0);
      nodes.startAll();
      assertThat(join(Ledger.get(nodes.database(0), "owner"))).contains("bob");
    }
  }

  private static String recoverOnNewestLog(Nodes nodes) {
    try {
      nodes.stop(1);
      return nodes.builder(1).recover();
    } catch (Fault refusal) {
      assertThat(refusal).hasMessageContaining("Recover on n2");
      nodes.start(1);
      nodes.stop(2);
      return nodes.builder(2).recover();
    }
  }

  @Test
  void a_drill_with_a_members_name_on_a_listed_peer_does_not_stop_production() {
    try (Nodes nodes = new Nodes(home, 2)) {
      Node production = nodes.start(0);
      production.awaitReady(TIMEOUT);
      production.backUp(home.resolve("backup"));

      NodeBuilder drill = nodes.builderWithoutId(1).name("n0");
      nodes.start(1, drill.database(drill.restore(home.resolve("backup")))).awaitReady(TIMEOUT);

      await(() -> production.health().warnings().toString().contains("FOREIGN_PEER"));
      join(Ledger.put(production.database(), "owner", "alice"));
    }
  }

  private Nodes clusterWithEntry() {
    Nodes nodes = new Nodes(home, 3);
    nodes.startAll();
    join(Ledger.put(nodes.database(0), "owner", "alice"));
    return nodes;
  }
}
