// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A member that was removed while it was down halts once half of the members that it knows confirm
/// the removal. Fewer are not enough, because they may have been split off from the cluster.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class RemovedMemberTest {
  @TempDir Path home;

  @Test
  void it_halts_once_its_peers_confirm_the_removal() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll();
      nodes.stop(2);
      nodes.remove(2, /* through= */ 0);
      CompletableFuture<Fault> halted = new CompletableFuture<>();

      nodes.start(2, nodes.builder(2).onHalt(halted::complete));

      assertThat(join(halted)).hasMessageStartingWith("MEMBER_REMOVED");
      assertThat(nodes.memberIds(0)).hasSize(2);
    }
  }

  @Test
  void it_doubts_a_cluster_that_has_shrunk_to_one_member_which_can_restart_and_grow_again()
      throws IOException {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll();
      join(Ledger.put(nodes.database(0), "key", "value"));
      nodes.stop(2);
      nodes.remove(2, /* through= */ 0);
      nodes.remove(1, /* through= */ 0);
      nodes.stop(1);
      nodes.start(0).awaitReady(TIMEOUT);

      nodes.start(2);

      nodes.awaitProblem(2, "REMOVAL_UNCONFIRMED");
      assertThat(nodes.get(2).health().haltCause()).isEmpty();

      nodes.wipe(2);
      nodes.start(2).awaitReady(TIMEOUT);
      assertThat(join(Ledger.get(nodes.database(2), "key"))).contains("value");
    }
  }
}
