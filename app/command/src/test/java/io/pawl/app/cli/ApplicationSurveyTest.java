// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.core.Ledger;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands judge an application's cluster by every address, and not by the first.
@Tag("faults")
final class ApplicationSurveyTest {
  private ApplicationCluster cluster;

  @BeforeEach
  void startCluster(@TempDir Path home) {
    cluster = new ApplicationCluster(home, 3);
    cluster.startAll(cluster::builder);
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void members_on_new_addresses_are_recovered_without_force() {
    write(0);
    cluster.close();
    cluster.start(0);
    assertThat(cluster.runOnAll("recover").out())
        .containsSubsequence("Unreachable members: n1, n2", "First start every member", "--force");
    assertThat(cluster.runOnAll("recover", "--yes").err())
        .contains("RECOVERY_UNSAFE")
        .doesNotContain("forc");

    cluster.startAtNewAddresses(1);
    cluster.startAtNewAddresses(2);

    String plan = cluster.runOnAll("recover").out();
    assertThat(plan).contains("Unreachable members: none", "--yes").doesNotContain("force");
    // No node knows the address of every other, unless the command passes them on.
    int newest = Character.digit(plan.charAt(1), 10);
    assertThat(plan).contains("--yes --addr https://" + cluster.http(newest));
    cluster.addressesBeforeNode0.add(cluster.http(newest));
    assertThat(ApplicationCluster.databaseIn(cluster.runOnAll("recover", "--yes")))
        .isEqualTo(cluster.database);
    assertThat(Deadline.join(Ledger.get(cluster.node(newest).database(), "key"))).contains("value");
  }

  @Test
  void force_is_refused_for_a_newer_log_or_a_successor_that_only_the_command_can_reach() {
    cluster.stop(0);
    write(1);
    cluster.close();
    cluster.start(0);
    cluster.startAtNewAddresses(1);

    assertThat(cluster.runOnAll("recover", "--force").err())
        .contains("RECOVERY_UNSAFE", "Recover on n1 instead")
        .doesNotContain("Asking n0");

    cluster.addressesBeforeNode0.add(cluster.http(1));
    Output forced = cluster.runOnAll("recover", "--force");
    assertThat(cluster.runOnAll("recover").err()).contains("CLUSTER_SPLIT");
    cluster.addressesBeforeNode0.clear();
    String successor = ApplicationCluster.databaseIn(forced);
    assertThat(forced.err()).contains("Missing members: n2", "does not cancel");
    assertThat(forced.out()).contains("Keep the lost machines off");

    assertThat(cluster.runOnAll("recover", "--force").err())
        .contains("ALREADY_RECOVERED")
        .doesNotContain("Asking n0");
    for (Output split : List.of(cluster.runOnAll("status"), cluster.runOnAll("members", "list"))) {
      assertThat(split.code()).isEqualTo(ExitCode.REFUSED.code());
      assertThat(split.out()).contains(cluster.database, successor);
      assertThat(split.err()).contains("CLUSTER_SPLIT", "decide which cluster to keep");
    }
    assertThat(cluster.runOnAll("members", "remove", "n2").err()).contains("CLUSTER_SPLIT");
  }

  @Test
  void an_empty_node_waits_for_a_removal_which_is_safe_to_repeat_by_id() throws IOException {
    String id =
        cluster.node(0).database().members().stream()
            .filter(member -> member.name().equals("n2"))
            .findFirst()
            .orElseThrow()
            .id();
    cluster.stop(2);
    MoreFiles.deleteRecursively(cluster.data(2), RecursiveDeleteOption.ALLOW_INSECURE);
    cluster.start(2);
    Deadline.await(
        () -> cluster.run("status").toString(),
        () ->
            cluster
                .run("status")
                .out()
                .lines()
                .anyMatch(line ->
                    line.contains(cluster.http(2)) && line.contains("pawl members remove")));

    assertThat(cluster.run("status").out()).doesNotContain("create");
    assertThat(cluster.run("members", "remove", id).out()).contains("removed: " + id);
    cluster.node(2).awaitReady(Deadline.TIMEOUT);

    assertThat(cluster.run("members", "remove", id).err()).contains("MEMBER_UNKNOWN");
  }

  private void write(int node) {
    Deadline.join(Ledger.put(cluster.node(node).database(), "key", "value"));
  }
}
