// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.cluster;

import static io.pawl.app.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.HostAndPort;
import io.pawl.app.harness.TestCluster;
import io.pawl.app.harness.TestCluster.Kind;
import io.pawl.app.harness.TestHttpClient;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Membership changes under write load. No write is lost or applied twice. Logs the longest pause
 * between two responses during each change.
 */
@Tag("faults")
final class MembershipTest {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipTest.class);

  @TempDir Path directory;
  private TestCluster cluster;
  private Load load;

  /** Writes values sequentially, each under a new name. */
  private static final class Load implements AutoCloseable {
    /** Leaves most of the CPU time to the nodes that are starting. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final PawlClient pawl;
    private final CompletableFuture<Void> writer;
    private final Map<String, Long> stored = new HashMap<>();
    private volatile boolean closed;
    private long lastNanos = System.nanoTime();
    private long pauseNanos;

    Load(PawlClient pawl) {
      this.pawl = pawl;
      writer = CompletableFuture.runAsync(this::run, task -> new Thread(task, "load").start());
    }

    private void run() {
      for (int n = 0; !closed; n++) {
        String name = "secret/load/%06d".formatted(n);
        acknowledge(name, pawl.put(name, SECRET + n).version());
        LockSupport.parkNanos(INTERVAL_NANOS);
      }
    }

    private synchronized void acknowledge(String name, long version) {
      long now = System.nanoTime();
      pauseNanos = Math.max(pauseNanos, now - lastNanos);
      lastNanos = now;
      stored.put(name, version);
    }

    synchronized int count() {
      return stored.size();
    }

    /** Returns the longest time without a response since the previous call. */
    synchronized long pauseMillis() {
      long pause = Math.max(pauseNanos, System.nanoTime() - lastNanos);
      pauseNanos = 0;
      return TimeUnit.NANOSECONDS.toMillis(pause);
    }

    /** Stops writing, and throws if any write failed. */
    @Override
    public void close() {
      closed = true;
      writer.join();
    }
  }

  @BeforeEach
  void start() throws IOException {
    cluster = new TestCluster(directory, Kind.PROCESSES, "rocksdb");
    load = new Load(cluster.client(0));
  }

  /** Verifies that every acknowledged write was applied exactly once. */
  @AfterEach
  void verifyWrites() throws IOException {
    try (TestCluster running = cluster;
        PawlClient pawl = running.client(running.leader())) {
      load.close();
      Map<String, Long> found = new HashMap<>();
      pawl.list("secret/load/").forEach(value -> found.put(value.name(), value.version()));
      assertThat(found)
          .isNotEmpty()
          .isEqualTo(load.stored)
          .allSatisfy((name, version) -> assertThat(version).isOne());
      LOG.warn("Verified {} values.", found.size());
    }
  }

  private void awaitChange(String description, Integer... members) {
    cluster.awaitMembers(members);
    LOG.warn("{}: the longest pause was {} ms.", description, load.pauseMillis());
  }

  private void grow(int to) throws IOException {
    for (int i = cluster.size(); i < to; i++) {
      cluster.start(cluster.add(i % 2 == 0 ? "rocksdb" : "mvstore"));
      cluster.node(i).awaitReady();
    }
  }

  private void remove(int i) {
    try (PawlClient pawl = cluster.client(cluster.leader())) {
      pawl.cluster().removeMember(cluster.node(i).name);
    }
  }

  @Test
  void a_cluster_grows_and_shrinks() throws IOException {
    grow(3);
    awaitChange("From 1 to 3 members", 0, 1, 2);
    grow(5);
    awaitChange("From 3 to 5 members", 0, 1, 2, 3, 4);
    int leader = cluster.leader();
    removeAndAwaitExit(leader);
    int other = leader == 0 ? 1 : 0;
    removeAndAwaitExit(other);
    Integer[] remaining =
        IntStream.range(0, 5)
            .filter(i -> i != leader && i != other)
            .boxed()
            .toArray(Integer[]::new);
    awaitChange("From 5 to 3 members, removing the leader", remaining);
  }

  /** Until it has exited, a removed node may do so in the middle of any request to it. */
  private void removeAndAwaitExit(int i) {
    remove(i);
    Deadline.await(() -> "the removed node exits", () -> !cluster.node(i).isRunning());
  }

  @Test
  void members_rejoin_after_a_disk_wipe_an_address_change_or_a_machine_replacement()
      throws IOException {
    grow(3);
    awaitChange("From 1 to 3 members", 0, 1, 2);
    int leader = cluster.leader();
    int follower = (leader + 1) % 3;
    for (int wiped : new int[] {follower, leader}) {
      cluster.kill(wiped);
      TestDirectories.delete(cluster.node(wiped).data);
      cluster.start(wiped);
      awaitChange(wiped == leader ? "Wiping the leader" : "Wiping a follower", 0, 1, 2);
    }
    cluster.node(follower).stop();
    cluster.node(follower).listen = HostAndPort.fromParts("127.0.0.1", TestHttpClient.freePort());
    cluster.start(follower);
    awaitChange("Changing a member's address", 0, 1, 2);
    Integer[] members = {0, 1, 2};
    for (int i = 0; i < 3; i++) {
      cluster.kill(i);
      members[i] = cluster.add("rocksdb", cluster.node(i).name);
      cluster.start(members[i]);
      awaitChange("Replacing the machine of " + cluster.node(i).name, members);
    }
  }

  /**
   * The restarted member has the longer log and must win the election, but its peer knows only its
   * old client port.
   */
  @Test
  void a_leader_can_restart_on_a_different_client_port() throws IOException {
    grow(3);
    awaitChange("From 1 to 3 members", 0, 1, 2);
    cluster.kill(2);
    long stored = load.count();
    Deadline.await(() -> "more writes succeed", () -> load.count() > stored + 10);
    cluster.kill(0);
    cluster.kill(1);
    int moved = cluster.add(cluster.node(1).engine, cluster.node(1).name);
    cluster.node(moved).data = cluster.node(1).data;
    cluster.node(moved).listen = cluster.node(1).listen;

    cluster.start(moved);
    cluster.start(2);
    cluster.node(2).awaitReady();

    assertThat(cluster.leader()).isEqualTo(moved);
    Deadline.await(
        () -> "the follower serves reads",
        () -> cluster.member(2).get("/v1/values/load/000000").statusCode() == 200);
    cluster.start(0);
    awaitChange("Changing the leader's client port", 0, 2, moved);
  }

  @Test
  void a_removal_that_would_lose_the_quorum_is_refused() throws IOException {
    grow(3);
    awaitChange("From 1 to 3 members", 0, 1, 2);
    int leader = cluster.leader();
    int dead = (leader + 1) % 3;
    cluster.kill(dead);
    for (int removed : new int[] {leader, (leader + 2) % 3}) {
      try (PawlClient pawl = cluster.client(leader)) {
        assertThatThrownBy(() -> pawl.cluster().removeMember(cluster.node(removed).name))
            .hasMessageContaining("MEMBERS_MISSING");
      }
    }
    cluster.start(dead);
    awaitChange("Refusing removals while a member is down", 0, 1, 2);
  }

  @Test
  void a_join_completes_even_if_the_leader_is_killed() throws IOException {
    grow(3);
    awaitChange("From 1 to 3 members", 0, 1, 2);
    for (int millis : new int[] {50, 200, 500}) {
      int joining = cluster.add("rocksdb", "n4");
      int leader = cluster.leader();
      cluster.start(joining);
      Deadline.await(() -> "the new node is up", () -> cluster.node(joining).http().isUp());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
      cluster.kill(leader);
      cluster.start(leader);
      awaitChange("Killing the leader %s ms into a join".formatted(millis), 0, 1, 2, joining);
      remove(joining);
      awaitChange("Removing the new member", 0, 1, 2);
      Deadline.await(() -> "the removed node exits", () -> !cluster.node(joining).isRunning());
    }
  }

  @Test
  void the_cluster_tolerates_concurrent_joins_an_aborted_join_and_a_clone() throws IOException {
    grow(3);
    awaitChange("From 1 to 3 members", 0, 1, 2);
    int fourth = cluster.add("rocksdb");
    int fifth = cluster.add("mvstore");
    cluster.start(fourth);
    cluster.start(fifth);
    awaitChange("Two concurrent joins", 0, 1, 2, fourth, fifth);

    int dying = cluster.add("rocksdb");
    cluster.start(dying);
    Deadline.await(() -> "the new node is up", () -> cluster.node(dying).http().isUp());
    cluster.kill(dying);
    int sixth = cluster.add("rocksdb", cluster.node(dying).name);
    cluster.start(sixth);
    awaitChange("Replacing a node that died while joining", 0, 1, 2, fourth, fifth, sixth);

    int clone = cluster.add("rocksdb", cluster.node(1).name);
    TestDirectories.copy(cluster.node(1).data, cluster.node(clone).data);
    cluster.start(clone);
    Deadline.await(() -> "the clone exits", () -> !cluster.node(clone).isRunning());
    awaitChange("Starting a clone of a running member", 0, 1, 2, fourth, fifth, sixth);
    assertThat(cluster.member(0).members())
        .extracting(MemberApi.MemberReport::state)
        .containsOnly("up");
  }
}
