// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Only an operator removes a member whose data is missing, and every node that waits says why.
@Execution(ExecutionMode.CONCURRENT)
final class LostMemberTest {
  @TempDir Path home;

  @Test
  void a_node_on_a_wrong_path_changes_nothing_and_resumes_on_its_volume() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll();
      List<String> members = nodes.memberIds(0);

      nodes.start(2, nodes.builder(2).data(home.resolve("scratch")));

      assertThat(nodes.awaitProblem(2, "MEMBER_DATA_MISSING"))
          .containsSubsequence(members.get(2), "volume", "`pawl members remove`");
      assertThat(Node.databaseIdOf(home.resolve("scratch"))).isEmpty();
      join(Ledger.put(nodes.database(0), "key", "value"));

      nodes.start(2).awaitReady(TIMEOUT);

      assertThat(nodes.memberIds(0)).isEqualTo(members);
      assertThat(join(Ledger.get(nodes.database(2), "key"))).contains("value");
    }
  }

  @Test
  @Tag("faults")
  void a_node_with_a_new_name_asks_for_the_removal_of_a_lost_member() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll();

      nodes.start(2, nodes.builder(2).name("new").data(home.resolve("new")));

      assertThat(nodes.awaitProblem(2, "MEMBERS_MISSING")).contains("n2-", "`pawl members remove`");
      nodes.remove(2, /* through= */ 0);
      nodes.get(2).awaitReady(TIMEOUT);
    }
  }

  @Test
  @Tag("faults")
  void the_cluster_keeps_warning_while_a_replacement_has_a_closed_raft_port() throws IOException {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll();
      await(() -> warnings(nodes).isEmpty());
      String closedPort = Nodes.addresses(1).get(0);
      nodes.wipe(2);

      nodes.start(2, nodes.builder(2).advertise(closedPort, nodes.http(2)));
      nodes.awaitProblem(2, "MEMBER_DATA_MISSING");
      await(() -> warnings(nodes).equals(List.of(Warning.Kind.MEMBER_UNREACHABLE)));

      nodes.remove(2, /* through= */ 0);
      nodes.awaitProblem(2, "its Raft address, " + closedPort);
      await(() -> warnings(nodes).equals(List.of(Warning.Kind.TOO_FEW_MEMBERS)));

      nodes.start(2).awaitReady(TIMEOUT);
      await(() -> warnings(nodes).isEmpty());
    }
  }

  @Test
  void a_node_with_the_name_of_a_running_member_does_not_ask_for_its_removal() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(0);

      nodes.start(1, nodes.builder(1).name("n0"));

      assertThat(nodes.awaitProblem(1, "NAME_IN_USE")).doesNotContain("remove");
    }
  }

  @Test
  void an_alias_of_a_member_is_not_a_missing_member() {
    try (Nodes nodes = new Nodes(home, 2)) {
      String alias = nodes.http(0).replace("127.0.0.1", "localhost");

      Node first = nodes.start(0, nodes.builder(0).peers(alias, nodes.http(1)));

      await(() -> first.health().warnings().toString().contains("Only 1 of the 2 configured"));
    }
  }

  /// Leaves out the one warning that depends on the machine.
  private static List<Warning.Kind> warnings(Nodes nodes) {
    return nodes.get(0).health().warnings().stream()
        .map(Warning::kind)
        .filter(kind -> kind != Warning.Kind.DISK_SPACE_LOW)
        .toList();
  }
}
