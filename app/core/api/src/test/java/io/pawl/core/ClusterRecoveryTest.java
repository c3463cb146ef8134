// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A recovery without force loses no acknowledged write, and leaves only one cluster.
///
/// Three members lose their quorum because their data directories are copied, since a copy never
/// runs as the original member. [SplitClusterTest] covers forced recoveries.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class ClusterRecoveryTest {
  private final Path home;
  private final Nodes nodes;

  /// The nodes that use a copy of their data directory from their next start.
  private final Set<Integer> copied = new HashSet<>();

  ClusterRecoveryTest(@TempDir Path home) {
    this.home = home;
    this.nodes = new Nodes(home, 3);
  }

  @BeforeEach
  void startCluster() {
    nodes.startAll();
  }

  @AfterEach
  void stopCluster() {
    nodes.close();
  }

  @Test
  void a_stale_copy_cannot_recover_the_cluster_and_joins_once_a_newer_one_has() throws IOException {
    nodes.stop(2);
    join(Ledger.put(nodes.database(0), "key", "value"));
    // A copy of a running member has its latest writes only in the log, as after a crash.
    copy(0, 1, 2);
    nodes.stopAll();

    assertThatThrownBy(builder(2)::recover)
        .hasMessageContainingAll("RECOVERY_UNSAFE", "may have had later writes: n0, n1");
    start(0, 1);
    assertThatThrownBy(builder(2)::recover)
        .hasMessageContainingAll("RECOVERY_UNSAFE", "has a newer one");
    start(2);

    start(recoverOnNewerOf(0, 1));

    assertServeEntry(0, 1, 2);
  }

  @Test
  void a_member_that_a_recovery_has_fenced_forms_no_quorum_with_one_that_missed_it()
      throws IOException {
    nodes.stop(2);
    join(Ledger.put(nodes.database(0), "key", "value"));
    int follower = 1 - nodes.leader();
    nodes.stop(follower);
    copy(follower);
    int recovered = recoverOnNewerOf(follower, 1 - follower);
    int fenced = 1 - recovered;

    // These two are a majority of the old cluster, and cannot see the new one yet.
    start(fenced, 2);

    nodes.awaitProblem(fenced, "has left its cluster, for a recovery on n" + recovered);
    nodes.awaitProblem(2, "No leader is known.");

    start(recovered);
    assertServeEntry(0, 1);
    nodes.awaitProblem(2, "runs the successor");
    assertThat(nodes.memberIds(0)).hasSize(2);
  }

  /// A copy cannot tell whether its additional entry was committed. Here it was, because copying
  /// the other members before a write is more reliable than interrupting a write.
  @Test
  void a_copy_with_a_newer_log_neither_joins_a_recovered_cluster_nor_recovers_it_again()
      throws IOException {
    nodes.stopAll();
    copy(0, 1);
    nodes.startAll(); // On the original directories.
    join(Ledger.put(nodes.database(2), "key", "value"));
    assertServeEntry(2);
    nodes.stopAll();
    copy(2);
    start(0, 1);
    start(recoverOnNewerOf(0, 1));
    nodes.get(0).awaitReady(TIMEOUT);
    nodes.get(1).awaitReady(TIMEOUT);

    assertThatThrownBy(builder(2)::recover).hasMessageStartingWith("ALREADY_RECOVERED");
    assertThatThrownBy(builder(2)::forceRecovery).hasMessageStartingWith("ALREADY_RECOVERED");
    start(2);

    nodes.awaitProblem(2, "Start this node with an empty data directory, and keep the old one.");
    assertThat(nodes.memberIds(0)).hasSize(2);
  }

  private void copy(int... members) throws IOException {
    for (int node : members) {
      DataDirectories.awaitSettled(nodes.data(node));
      TestDirectories.copy(nodes.data(node), copyOf(node));
      copied.add(node);
    }
  }

  private Path copyOf(int node) {
    return home.resolve("copy" + node);
  }

  private NodeBuilder builder(int node) {
    return nodes.builder(node).data(copied.contains(node) ? copyOf(node) : nodes.data(node));
  }

  private void start(int... members) {
    for (int node : members) {
      nodes.start(node, builder(node));
    }
  }

  /// Recovers the cluster on the first node, or on the second if Pawl advises that. Returns the
  /// node with the new cluster's first member, which is stopped.
  private int recoverOnNewerOf(int first, int second) {
    try {
      recoverOn(first);
      return first;
    } catch (Fault refusal) {
      assertThat(refusal).hasMessageContaining("Recover on n%s instead", second);
      start(first);
      recoverOn(second);
      return second;
    }
  }

  private void recoverOn(int node) {
    nodes.stop(node);
    assertThat(builder(node).recover()).isEqualTo(nodes.id());
  }

  private void assertServeEntry(int... members) {
    for (int node : members) {
      nodes.get(node).awaitReady(TIMEOUT);
      assertThat(join(Ledger.get(nodes.database(node), "key"))).contains("value");
    }
  }
}
