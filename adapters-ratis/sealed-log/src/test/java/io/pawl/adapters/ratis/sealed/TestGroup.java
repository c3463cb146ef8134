// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/** A group of stock Ratis servers in this process, which communicate over gRPC on loopback. */
final class TestGroup implements AutoCloseable {
  /** Below the ephemeral range, where a port could be taken while its member is stopped. */
  private static final AtomicInteger NEXT_PORT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(10_000, 30_000));

  static {
    ExitUtils.disableSystemExit();
  }

  private final Path root;
  private final RaftGroup group;
  private final RaftProperties properties = new RaftProperties();
  private final Map<RaftPeerId, RaftServer> servers = new HashMap<>();
  private final RaftClient client;

  TestGroup(Path root, int size) {
    this.root = root;
    List<RaftPeer> peers = new ArrayList<>();
    for (int n = 1; n <= size; n++) {
      peers.add(RaftPeer.newBuilder().setId("n" + n).setAddress("127.0.0.1:" + freePort()).build());
    }
    group = RaftGroup.valueOf(RaftGroupId.randomId(), peers);
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    // By default, the leader backs off for seconds after a follower has been down.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "50ms,10000");
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 1);
    TimeDuration delay = TimeDuration.valueOf(50, TimeUnit.MILLISECONDS);
    client =
        RaftClient.newBuilder()
            .setRaftGroup(group)
            .setProperties(new RaftProperties())
            .setRetryPolicy(RetryPolicies.retryForeverWithSleep(delay))
            .build();
  }

  private static int freePort() {
    int port = NEXT_PORT.incrementAndGet();
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException taken) {
      return freePort();
    }
  }

  /** The settings of the servers that are started from now on. */
  RaftProperties properties() {
    return properties;
  }

  RaftClient client() {
    return client;
  }

  List<RaftPeerId> members() {
    return group.getPeers().stream().map(RaftPeer::getId).toList();
  }

  /** Starts a member, after stopping it if it is running. */
  void start(RaftPeerId member, StateMachine stateMachine) throws IOException {
    stop(member);
    RaftProperties own = new RaftProperties(properties);
    GrpcConfigKeys.Server.setPort(
        own, NetUtils.createSocketAddr(group.getPeer(member).getAddress()).getPort());
    RaftServerConfigKeys.setStorageDir(own, List.of(root.resolve(member.toString()).toFile()));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(member)
            .setGroup(group)
            .setProperties(own)
            .setStateMachine(stateMachine)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    servers.put(member, server);
    server.start();
  }

  private void stop(RaftPeerId member) throws IOException {
    RaftServer server = servers.remove(member);
    if (server != null) {
      server.close();
    }
  }

  RaftServer.Division division(RaftPeerId member) {
    try {
      return requireNonNull(servers.get(member)).getDivision(group.getGroupId());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Commits a write, and returns its index. */
  long write(Message message) throws IOException {
    RaftClientReply reply = client.io().send(message);
    assertThat(reply.isSuccess()).isTrue();
    return reply.getLogIndex();
  }

  void awaitApplied(long index) {
    for (RaftPeerId member : members()) {
      Deadline.await(() -> division(member).getInfo().getLastAppliedIndex() >= index);
    }
  }

  static List<String> filesContaining(String marker, Path directory) throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(marker)) {
          names.add(String.valueOf(file.getFileName()));
        }
      }
    }
    return names;
  }

  @Override
  public void close() throws IOException {
    client.close();
    for (RaftPeerId member : members()) {
      stop(member);
    }
  }
}
