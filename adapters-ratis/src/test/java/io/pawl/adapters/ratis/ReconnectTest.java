// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.common.net.HostAndPort;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member gives up on a connection that stays open, but on which nothing ever arrives. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class ReconnectTest {

  @TempDir Path directory;

  @Test
  void a_leader_reconnects_to_a_follower() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      // A leader has one connection for entries, and one for heartbeats.
      assertReconnects(cluster, cluster.awaitFollowers().get(0), 2);
    }
  }

  @Test
  void a_candidate_reconnects_to_a_voter_and_does_not_back_off() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      RatisLog candidate = cluster.log(cluster.awaitFollowers().get(0));
      int usualTimeout = candidate.division().properties().maxRpcTimeoutMs();

      assertReconnects(cluster, cluster.awaitLeader(), 1);
      assertThat(candidate.division().properties().maxRpcTimeoutMs()).isEqualTo(usualTimeout);
    }
  }

  /**
   * The first leader regains its leadership after n3 has moved. As that leader, n1 has connections
   * to n3 from its previous term. If the leader is n3, n2 has one on which it relayed requests.
   */
  @ParameterizedTest
  @ValueSource(strings = {"n1", "n3"})
  @ResourceLock(MovingHost.ADDRESS)
  void no_member_tries_a_previous_address_after_a_handover(String leader) throws IOException {
    try (MovingHost host = new MovingHost();
        TestCluster cluster = new TestCluster(directory, 3)) {
      cluster.placeOn("n3", host);
      cluster.startAll();
      handOver(cluster, leader);
      handOver(cluster, "n2");

      int previousPort = host.location().getPort();
      host.move();
      cluster.stop("n3");
      cluster.placeOn("n3", host);
      cluster.start("n3");
      awaitReplication(cluster);

      try (ServerSocketChannel silent = ServerSocketChannel.open()) {
        silent
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), previousPort))
            .configureBlocking(false);
        handOver(cluster, leader);

        assertThat(silent.accept()).as("a connection to the previous address").isNull();
      }
    }
  }

  private static void handOver(TestCluster cluster, String successor) {
    Set<String> candidates = Set.of(cluster.member(successor).id());
    Deadline.await(() -> {
      String leader = cluster.awaitLeader();
      if (!leader.equals(successor)) {
        Deadline.join(cluster.log(leader).transferLeadership(candidates));
      }
      return leader.equals(successor);
    });
    awaitReplication(cluster);
  }

  private static void awaitReplication(TestCluster cluster) {
    assertThat(cluster.awaitFollowers()).hasSize(2);
  }

  /** Replaces a member with a socket that accepts connections and never responds. */
  private static void assertReconnects(TestCluster cluster, String name, int usualConnections)
      throws IOException {
    cluster.stop(name);
    int port = HostAndPort.fromString(cluster.member(name).address()).getPort();
    try (ServerSocket silent = new ServerSocket(port, 8, InetAddress.getLoopbackAddress());
        ResourceStack connections = new ResourceStack()) {
      silent.setSoTimeout(Deadline.TIMEOUT_MILLIS);
      for (int i = 0; i < usualConnections; i++) {
        connections.add(silent.accept());
      }

      assertThatNoException().isThrownBy(() -> connections.add(silent.accept()));
    }
  }
}
