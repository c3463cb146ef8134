// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.TestCluster.SECRET;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Locks one member out of its key service just when it needs the KEK. It must wait, and neither
/// halt nor repair anything. The tests share a cluster, and each leaves it healthy.
///
/// Each subclass provides a key service, whose clients have the names of the nodes.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class KekOutageScenarios {
  private static final int INITIAL_MEMBERS = 3;

  private final Path directory;

  /// Has room for one node that joins later.
  private final Nodes nodes;

  private int members = INITIAL_MEMBERS;

  protected KekOutageScenarios(Path directory) {
    this.directory = directory;
    nodes = new Nodes(directory, INITIAL_MEMBERS + 1);
  }

  /// Opens the KEK, which a client can use only while it is admitted.
  protected abstract Kek openAs(String client);

  protected abstract void admit(String client) throws IOException;

  protected abstract void lockOut(String client) throws IOException;

  /// Runs after the cluster has stopped.
  protected void stopService() {}

  @BeforeAll
  final void startCluster() throws IOException {
    admitAll();
    nodes.expect(nodes.builderWithoutId(0).kek(kekOf(0)).create());
    members().forEach(node -> start(node).awaitReady(Deadline.TIMEOUT));
    put(0, "old");
  }

  /// Keeps a test that has failed during a lockout from failing the others.
  @AfterEach
  final void admitAll() throws IOException {
    for (int node = 0; node < members; node++) {
      admit(nameOf(node));
    }
  }

  @AfterAll
  final void stopCluster() throws IOException {
    try {
      nodes.close();
    } finally {
      stopService();
    }
    assertThat(TestDirectories.filesContaining(SECRET, directory)).isEmpty();
  }

  @Test
  final void a_member_that_misses_a_new_storage_key_refuses_only_what_needs_it()
      throws IOException {
    int leader = nodes.leader();
    int follower = after(leader);
    lockOut(nameOf(follower));

    Keys keys = nodes.database(leader).keys();
    keys.rotate(Purpose.STORAGE);

    nodes.awaitProblem(follower, "KEK_UNAVAILABLE");
    Database lockedOut = nodes.database(follower);
    assertThat(join(Ledger.get(lockedOut, "old"))).contains(SECRET);
    put(follower, "new");
    // A snapshot is encrypted under the active storage key.
    assertThatThrownBy(() -> join(lockedOut.async().compact()))
        .hasMessageContaining("COMPACTION_INCOMPLETE");
    put(leader, "new");
    assertRecovers(follower);
  }

  @Test
  final void a_member_that_misses_a_new_raft_key_catches_up_later() throws IOException {
    int leader = nodes.leader();
    int follower = after(leader);
    lockOut(nameOf(follower));

    nodes.database(leader).keys().rotate(Purpose.RAFT);

    nodes.awaitProblem(follower, "KEK_UNAVAILABLE");
    put(leader, "new");
    assertRecovers(follower);
  }

  @Test
  final void a_starting_member_waits_and_keeps_its_store() throws IOException {
    int follower = after(nodes.leader());
    nodes.stop(follower);
    List<Path> before = memberFiles(follower);
    lockOut(nameOf(follower));

    start(follower);

    nodes.awaitProblem(follower, "Waiting for the KEK.");
    assertThat(memberFiles(follower)).hasSize(2).isEqualTo(before);
    assertRecovers(follower);
  }

  @Test
  final void a_member_waits_before_installing_a_snapshot_under_a_key_that_it_lacks()
      throws IOException {
    int leader = nodes.leader();
    int lagging = after(leader);
    nodes.stop(lagging);
    nodes.database(leader).keys().rotate(Purpose.STORAGE);
    assertThatThrownBy(() -> join(nodes.database(leader).async().compact()))
        .hasMessageContaining("COMPACTION_INCOMPLETE");
    nodes.stopAll();
    start(lagging);
    lockOut(nameOf(lagging));

    members().filter(node -> node != lagging).forEach(this::start);

    nodes.awaitProblem(lagging, "Waiting for the KEK.");
    assertRecovers(lagging);
  }

  @Test
  final void a_joining_node_waits() throws IOException {
    int added = members++;
    lockOut(nameOf(added));

    start(added);

    nodes.awaitProblem(added, "Waiting for the KEK.");
    assertRecovers(added);
  }

  private void assertRecovers(int node) throws IOException {
    admit(nameOf(node));
    members().forEach(member -> nodes.get(member).awaitReady(Deadline.TIMEOUT));
    assertThat(join(Ledger.get(nodes.database(node), "old"))).contains(SECRET);
    put(node, "new");
  }

  @CanIgnoreReturnValue
  private Node start(int node) {
    return nodes.start(node, nodes.builder(node).kek(kekOf(node)));
  }

  private KekSource kekOf(int node) {
    return new KekSource(() -> openAs(nameOf(node)));
  }

  private void put(int node, String key) {
    nodes
        .database(node)
        .withTimeout(Deadline.TIMEOUT)
        .run(tx -> tx.put(Ledger.ENTRIES, key, SECRET));
  }

  /// Returns the member's log and store, and anything that a repair has left next to them.
  private List<Path> memberFiles(int node) throws IOException {
    try (var entries = Files.newDirectoryStream(nodes.data(node), nameOf(node) + "-*")) {
      return MoreFiles.listFiles(entries.iterator().next()).stream().sorted().toList();
    }
  }

  private int after(int node) {
    return (node + 1) % members;
  }

  private IntStream members() {
    return IntStream.range(0, members);
  }

  private static String nameOf(int node) {
    return "n" + node;
  }
}
