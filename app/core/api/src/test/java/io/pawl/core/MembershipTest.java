// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.TestCluster.SECRET;
import static io.pawl.ports.testkit.Deadline.await;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Membership changes under write load. No write fails, is lost, or is applied twice.
@Tag("long")
@SuppressWarnings("NullAway.Init") // Each test calls start().
final class MembershipTest {
  @TempDir Path directory;
  private TestCluster cluster;
  private Load load;

  /// The indexes of the nodes that were members after the latest change.
  private List<Integer> members = List.of(0);

  /// Appends to one new entry after another, so that a write that is applied twice shows.
  private static final class Load implements AutoCloseable {
    /// Leaves most of the CPU time to the nodes that are starting.
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> writer;
    private volatile boolean closed;

    /// Null while the load is paused.
    private @Nullable TestNode node;

    Load(TestNode node) {
      this.node = node;
      writer = CompletableFuture.runAsync(this::run, task -> new Thread(task, "load").start());
    }

    private void run() {
      while (!closed) {
        write("load/" + acknowledged.size());
        LockSupport.parkNanos(INTERVAL_NANOS);
      }
    }

    private synchronized void write(String key) {
      if (node != null) {
        node.run(it -> append(it.database(), key));
        acknowledged.put(key, SECRET);
      }
    }

    private static void append(Database database, String key) {
      database
          .withTimeout(Deadline.TIMEOUT)
          .run(tx -> tx.put(Ledger.ENTRIES, key, tx.get(Ledger.ENTRIES, key).orElse("") + SECRET));
    }

    /// Waits for the current write, and makes the later ones on another node.
    synchronized void moveTo(TestNode other) {
      node = other;
    }

    /// Waits for the current write, and makes no other until [#moveTo] is called.
    synchronized void pause() {
      node = null;
    }

    void awaitWrites(int count) {
      int before = acknowledged.size();
      await(
          () -> "more writes succeed",
          () -> writer.isDone() || acknowledged.size() >= before + count);
    }

    /// Stops writing, and throws if any write failed.
    @Override
    public void close() {
      closed = true;
      writer.join();
    }
  }

  /// Grows a cluster from one member to three. Only members in child processes can be killed.
  private void start(boolean inChildProcesses) throws IOException {
    cluster =
        new TestCluster(
            directory,
            node -> {
              node.config.snapshotEvery = 500;
              node.runsInChildProcess = inChildProcesses;
            },
            "rocksdb");
    load = new Load(cluster.node(0));
    grow(3);
    awaitMembers(0, 1, 2);
  }

  /// Verifies that every acknowledged write was applied exactly once.
  @AfterEach
  void verifyWrites() throws IOException {
    try (TestCluster running = cluster) {
      load.close();
      Map<String, String> found =
          running.node(running.leader()).query(it -> entries(it.database()));
      assertThat(found).isNotEmpty().isEqualTo(load.acknowledged);
    }
  }

  private static Map<String, String> entries(Database database) {
    return database.transact(tx -> tx.scan(Ledger.ENTRIES, KeyRange.all())).stream()
        .collect(toMap(Row::key, Row::value));
  }

  private void awaitMembers(Integer... expected) {
    cluster.awaitMembers(expected);
    members = List.of(expected);
  }

  private void grow(int to) throws IOException {
    for (int i = cluster.size(); i < to; i++) {
      cluster.start(cluster.add(i % 2 == 0 ? "rocksdb" : "mvstore"));
      cluster.node(i).awaitReady();
    }
  }

  private TestNode memberOtherThan(int i) {
    return members.stream()
        .filter(other -> other != i)
        .map(cluster::node)
        .filter(TestNode::isStarted)
        .findFirst()
        .orElseThrow();
  }

  /// Moves the load away first, because a call ends with the node that it was made on.
  private void kill(int i) {
    load.moveTo(memberOtherThan(i));
    cluster.node(i).kill();
  }

  private void killAndRemove(int i) {
    String id = cluster.node(i).memberId();
    kill(i);
    memberOtherThan(i).run(it -> it.database().removeMember(id));
  }

  private void remove(int i, TestNode caller) {
    String id = cluster.node(i).memberId();
    caller.run(it -> it.database().removeMember(id));
  }

  private void removeAndAwaitHalt(int i) {
    load.moveTo(memberOtherThan(i));
    remove(i, memberOtherThan(i));
    assertThat(cluster.node(i).awaitHalt()).startsWith("MEMBER_REMOVED");
  }

  @Test
  void a_cluster_grows_and_shrinks() throws IOException {
    start(/* inChildProcesses= */ false);
    grow(5);
    awaitMembers(0, 1, 2, 3, 4);
    int leader = cluster.leader();
    int other = leader == 0 ? 1 : 0;

    removeAndAwaitHalt(leader);
    removeAndAwaitHalt(other);

    awaitMembers(
        IntStream.range(0, 5)
            .filter(i -> i != leader && i != other)
            .boxed()
            .toArray(Integer[]::new));
  }

  @Test
  void members_rejoin_after_a_disk_wipe_an_address_change_or_a_machine_replacement()
      throws IOException {
    start(/* inChildProcesses= */ true);
    int leader = cluster.leader();
    int follower = (leader + 1) % 3;
    for (int wiped : new int[] {follower, leader}) {
      killAndRemove(wiped);
      TestDirectories.delete(cluster.node(wiped).data());
      cluster.start(wiped);
      awaitMembers(0, 1, 2);
    }

    load.moveTo(memberOtherThan(follower));
    cluster.stop(follower);
    cluster.node(follower).config.raft = Nodes.addresses(1).get(0);
    cluster.start(follower);
    awaitMembers(0, 1, 2);

    Integer[] machines = {0, 1, 2};
    for (int i = 0; i < 3; i++) {
      killAndRemove(i);
      machines[i] = cluster.add("rocksdb", cluster.node(i).config.name);
      cluster.node(machines[i]).runsInChildProcess = false;
      cluster.start(machines[i]);
      awaitMembers(machines);
    }
  }

  /// The restarted member has the longer log and must win the election, but its peer knows only its
  /// old HTTP port.
  @Test
  void a_leader_can_restart_on_a_different_http_port() throws IOException {
    start(/* inChildProcesses= */ true);
    kill(2);
    load.awaitWrites(10);
    load.pause();
    cluster.node(0).kill();
    cluster.node(1).kill();
    members.forEach(i -> cluster.node(i).runsInChildProcess = false);
    cluster.node(1).config.http = Nodes.addresses(1).get(0);

    cluster.start(1);
    cluster.start(2);
    load.moveTo(cluster.node(2));
    cluster.node(2).awaitReady();

    assertThat(cluster.leader()).isEqualTo(1);
    assertThat(cluster.node(2).get("load/0")).isEqualTo(SECRET);
    cluster.start(0);
    awaitMembers(0, 1, 2);
  }

  @Test
  void a_removal_that_would_lose_the_quorum_is_refused() throws IOException {
    start(/* inChildProcesses= */ false);
    int leader = cluster.leader();
    int down = (leader + 1) % 3;
    load.moveTo(memberOtherThan(down));
    cluster.stop(down);

    for (int removed : new int[] {leader, (leader + 2) % 3}) {
      assertThatThrownBy(() -> remove(removed, cluster.node(leader)))
          .hasMessageContaining("MEMBERS_MISSING");
    }

    cluster.start(down);
    awaitMembers(0, 1, 2);
  }

  @Test
  void a_join_completes_even_if_the_leader_is_killed() throws IOException {
    start(/* inChildProcesses= */ true);
    for (int millis : new int[] {50, 200, 500}) {
      int joining = cluster.add("rocksdb", "n4");
      cluster.node(joining).runsInChildProcess = false;
      int leader = cluster.leader();
      load.moveTo(memberOtherThan(leader));

      cluster.start(joining);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
      cluster.node(leader).kill();
      cluster.start(leader);

      awaitMembers(0, 1, 2, joining);
      removeAndAwaitHalt(joining);
      awaitMembers(0, 1, 2);
    }
  }

  @Test
  void the_cluster_tolerates_concurrent_joins_an_aborted_join_and_a_clone() throws IOException {
    start(/* inChildProcesses= */ false);
    int fourth = cluster.add("rocksdb");
    int fifth = cluster.add("mvstore");
    cluster.start(fourth);
    cluster.start(fifth);
    awaitMembers(0, 1, 2, fourth, fifth);

    int dying = cluster.add("rocksdb");
    cluster.node(dying).runsInChildProcess = true;
    cluster.start(dying);
    cluster.node(dying).kill();
    int sixth = cluster.add("rocksdb", cluster.node(dying).config.name);
    cluster.start(sixth);
    awaitMembers(0, 1, 2, fourth, fifth, sixth);

    int clone = cluster.add("rocksdb", cluster.node(1).config.name);
    TestDirectories.copy(cluster.node(1).data(), cluster.node(clone).data());
    cluster.start(clone);
    cluster.node(clone).awaitHalt();
    awaitMembers(0, 1, 2, fourth, fifth, sixth);
    assertThat(cluster.node(0).embedded().database().members())
        .allSatisfy(member -> assertThat(member.status().orElseThrow().problem()).isEmpty());
  }
}
