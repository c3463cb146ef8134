// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Set;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member gives up on a connection that stays open, but on which nothing ever arrives.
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

  /// The patch is called only twice, so waiting for its timeout would never replace the channel.
  @Test
  void a_channel_that_was_opened_during_a_partition_is_replaced_once_a_later_one_connects()
      throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1);
        Peer peer = new Peer(cluster);
        ResourceStack connections = new ResourceStack()) {
      peer.reconnect();
      ManagedChannel dead = peer.connect();
      connections.add(peer.accept());

      peer.reconnect();
      Peer.completeHandshake(connections.add(peer.accept()));

      Deadline.await(dead::isShutdown);
    }
  }

  @Test
  void a_slow_handshake_is_not_abandoned_for_later_ones() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1);
        Peer peer = new Peer(cluster);
        ResourceStack connections = new ResourceStack()) {
      peer.reconnect();
      ManagedChannel slow = peer.connect();
      Socket first = connections.add(peer.accept());
      peer.reconnect();
      Socket probe = connections.add(peer.accept());

      Peer.completeHandshake(first);

      // Reading ends when the member closes the probe.
      probe.getInputStream().transferTo(OutputStream.nullOutputStream());
      assertThat(slow.getState(/* requestConnection= */ false)).isEqualTo(ConnectivityState.READY);
    }
  }

  @Test
  void a_replacement_that_has_worked_is_replaced_at_once() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1);
        Peer peer = new Peer(cluster)) {
      peer.reconnect();
      ManagedChannel replacement = peer.connect();
      peer.respond();

      peer.reconnect();

      assertThat(replacement.isShutdown()).isTrue();
    }
  }

  /// The first leader regains its leadership after n3 has moved. As that leader, n1 has connections
  /// to n3 from its previous term. If the leader is n3, n2 has one on which it relayed requests.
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

  /// Replaces a member with a socket that accepts connections and never responds.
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

  /// A socket to which only the test makes n1 connect, and whose handshakes the test completes.
  private static final class Peer implements AutoCloseable {
    private static final RaftPeerId ID = RaftPeerId.valueOf("peer");

    /// An HTTP/2 server's preface: a SETTINGS frame without settings.
    private static final byte[] PREFACE = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final PeerProxyMap<?> clients;
    private final DeadConnectionPatch patch;

    Peer(TestCluster cluster) throws IOException {
      listener.setSoTimeout(Deadline.TIMEOUT_MILLIS);
      var rpc =
          (GrpcServicesImpl)
              Interceptor.unwrap(cluster.division("n1").getRaftServer().getServerRpc());
      String address = TestCluster.HOST + ":" + listener.getLocalPort();
      clients = rpc.getProxies();
      clients.addRaftPeers(RaftPeer.newBuilder().setId(ID).setAddress(address).build());
      patch = new DeadConnectionPatch(rpc);
    }

    void reconnect() {
      patch.reconnect(ID);
    }

    void respond() {
      patch.onResponse(ID);
    }

    /// Makes the current channel start to connect, and returns it.
    ManagedChannel connect() throws IOException {
      var channel = (ManagedChannel) RatisField.CHANNEL.get(clients.getProxy(ID));
      Deadline.await(
          () -> channel.getState(/* requestConnection= */ true) == ConnectivityState.CONNECTING);
      return channel;
    }

    Socket accept() throws IOException {
      Socket connection = listener.accept();
      connection.setSoTimeout(Deadline.TIMEOUT_MILLIS);
      return connection;
    }

    static void completeHandshake(Socket connection) throws IOException {
      connection.getOutputStream().write(PREFACE);
    }

    @Override
    public void close() throws IOException {
      listener.close();
    }
  }
}
