// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A new node whose Raft port is still closed harms only itself.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class UnreachableApplicantTest {
  @TempDir Path home;

  private static void startTwoMembersAndAnApplicant(Nodes nodes) {
    nodes.start(0).awaitReady(TIMEOUT);
    nodes.start(1).awaitReady(TIMEOUT);
    String closedPort = Nodes.addresses(1).get(0);
    nodes.start(2, nodes.builder(2).advertise(closedPort, nodes.http(2)));
    nodes.awaitProblem(2, closedPort);
  }

  @Test
  void the_members_can_compact_their_logs_and_replace_their_keys() {
    try (Nodes nodes = new Nodes(home, 3)) {
      startTwoMembersAndAnApplicant(nodes);

      for (int i = 0; i < 10; i++) {
        join(Ledger.put(nodes.database(0), "key", "value " + i));
        nodes.database(0).compact();
      }
      nodes.database(0).keys().rekey();

      assertThat(nodes.database(0).keys().list()).hasSize(2);
      assertThat(nodes.get(2).health().problems())
          .isNotEmpty()
          .noneMatch(it -> it.contains("pawl database create"));
    }
  }

  @Test
  void a_member_can_be_removed() {
    try (Nodes nodes = new Nodes(home, 3)) {
      startTwoMembersAndAnApplicant(nodes);

      nodes.remove(1, /* through= */ 0);

      assertThat(nodes.memberIds(0)).hasSize(1);
    }
  }

  @Test
  void another_node_can_join() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.start(0).awaitReady(TIMEOUT);
      String closedPort = Nodes.addresses(1).get(0);
      nodes.start(2, nodes.builder(2).advertise(closedPort, nodes.http(2)));
      nodes.awaitProblem(2, closedPort);

      nodes.start(1).awaitReady(TIMEOUT);

      assertThat(nodes.memberIds(0)).hasSize(2);
    }
  }

  /// Otherwise, a slow node could become a member just after an erasure, and still have the old
  /// log.
  @Test
  void a_compaction_does_not_overtake_a_join() throws IOException {
    try (Nodes nodes = new Nodes(home, 3);
        SlowProxy proxy = new SlowProxy(nodes.raft(2))) {
      nodes.start(0).awaitReady(TIMEOUT);
      nodes.start(1).awaitReady(TIMEOUT);
      proxy.stallAfter(1);
      nodes.start(2, nodes.builder(2).advertise(proxy.address(), nodes.http(2)));
      proxy.awaitStall();

      CompletableFuture<Void> compaction = nodes.database(0).async().compact();

      assertThatThrownBy(() -> compaction.get(2, TimeUnit.SECONDS))
          .isInstanceOf(TimeoutException.class);
      join(compaction);
    }
  }
}
