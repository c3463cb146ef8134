// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.base.Stopwatch;
import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.adapters.ratis.relay.LocalLeader;
import io.pawl.adapters.ratis.relay.RaftPeers;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedSupplier;

/// A real leader with fake followers.
final class TestLeader implements AutoCloseable {
  private static final TimeDuration MAX_FIRST_ELECTION_TIMEOUT =
      TimeDuration.valueOf(300, TimeUnit.MILLISECONDS);

  private final List<FakeFollower> followers = new ArrayList<>();
  private final RatisPatches patches;
  private final CheckedSupplier<RaftServer, IOException> newServer;
  private MemoryApplier applier = new MemoryApplier();
  private RaftServer server;
  private RaftServer.Division division;

  /// Creates the leader without starting it.
  ///
  /// @param electionTimeout applies after the first election. The leader sends heartbeats at half
  ///   this interval, and steps down after twice this time without replies
  TestLeader(Path directory, int followerCount, Duration electionTimeout) throws IOException {
    this(directory, followerCount, electionTimeout, (properties, parameters) -> {});
  }

  TestLeader(
      Path directory,
      int followerCount,
      Duration electionTimeout,
      BiConsumer<RaftProperties, Parameters> overrides)
      throws IOException {
    RaftMember leader =
        new RaftMember("n0-1", TestCluster.HOST + ":" + TestCluster.freePort(), "http");
    LogSettings settings =
        LogSettings.builder(leader, new OfflineLog(directory, TestCluster.CLUSTER))
            .bind(HostAndPort.fromString(leader.address()))
            .snapshotEvery(1)
            .clusterVersion(() -> applier.clusterVersion())
            .build();
    List<RaftPeer> members = new ArrayList<>(List.of(RaftPeers.peer(leader)));
    for (int i = 0; i < followerCount; i++) {
      members.add(register(new FakeFollower(TestCluster.HOST)));
    }
    RaftProperties properties = RatisProperties.of(settings);
    TimeDuration minTimeout =
        TimeDuration.valueOf(electionTimeout.toMillis(), TimeUnit.MILLISECONDS);
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, minTimeout);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, minTimeout.multiply(2));
    RaftServerConfigKeys.setStagingTimeout(properties, minTimeout.multiply(6));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, MAX_FIRST_ELECTION_TIMEOUT);
    patches = new RatisPatches(settings);
    Parameters parameters = parameters(patches);
    overrides.accept(properties, parameters);
    newServer =
        () ->
            RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(settings.self().id()))
                .setProperties(properties)
                .setParameters(parameters)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(
                    new LogStateMachine(
                        settings, applier, applier, new FakeCipher(), patches.followers(), _ -> {}))
                .setGroup(RaftGroup.valueOf(TestCluster.GROUP, members))
                .build();
    server = newServer.get();
    division = server.getDivision(TestCluster.GROUP);
  }

  private RaftPeer register(FakeFollower follower) {
    String id = followerId(followers.size()).toString();
    followers.add(follower);
    return RaftPeers.peer(new RaftMember(id, TestCluster.HOST + ":" + follower.port(), "http"));
  }

  MemoryApplier applier() {
    return applier;
  }

  static RaftPeerId followerId(int follower) {
    return RaftPeerId.valueOf("n%s-1".formatted(follower + 1));
  }

  static Parameters parameters(RatisPatches patches) {
    return patches.rpcParameters(TestCluster.NETWORK_THREADS, server -> {}, Optional::empty);
  }

  /// Starts the leader, and waits until it is ready and all followers have its first entry.
  void start() throws IOException {
    server.start();
    // On a busy machine, the first election can time out while gRPC is still loading. The next one
    // would wait for the test's election timeout, which may be very long, so restart instead.
    while (!winsFirstElection()) {
      RaftGroupId group = division.getMemberId().getGroupId();
      server.close();
      applier = new MemoryApplier();
      server = newServer.get();
      division = server.getDivision(group);
      server.start();
    }
    Deadline.await(() ->
        division.getInfo().isLeader()
            && division.getInfo().isLeaderReady()
            && followers.stream()
                .allMatch(follower ->
                    follower.acknowledged() == division.getRaftLog().getNextIndex() - 1));
  }

  private boolean winsFirstElection() {
    Stopwatch elapsed = Stopwatch.createStarted();
    Deadline.await(() ->
        division.getInfo().isLeader()
            || (division.getInfo().isFollower() && elapsed.elapsed().toSeconds() >= 3));
    return division.getInfo().isLeader();
  }

  RaftServer.Division division() {
    return division;
  }

  FakeFollower follower(int index) {
    return followers.get(index);
  }

  /// Appends an entry, and completes with its index once it is committed.
  CompletableFuture<Long> append() throws IOException {
    return write().thenApply(RaftClientReply::getLogIndex);
  }

  /// Submits an entry, and completes with Ratis' reply.
  CompletableFuture<RaftClientReply> write() throws IOException {
    return submit(RaftClientRequest.writeRequestType());
  }

  /// Proposes a command the way a member does.
  CompletableFuture<Result> propose(Command command) {
    return local().propose(new Proposal(new RequestId(0, 0, CallId.getAndIncrement()), command));
  }

  /// Transfers leadership the way a member does.
  CompletableFuture<?> transferTo(int follower) {
    return local().transferLeadership(Set.of(followerId(follower).toString()));
  }

  private LocalLeader local() {
    return new LocalLeader(
        division,
        patches.followers(),
        new FakeCipher(),
        admitted -> Optional.empty(),
        applier::clusterVersion);
  }

  /// Reads through Ratis' own read path, which Pawl does not use.
  CompletableFuture<RaftClientReply> read() throws IOException {
    return submit(RaftClientRequest.readRequestType());
  }

  private CompletableFuture<RaftClientReply> submit(RaftClientRequest.Type type)
      throws IOException {
    return ((RaftClientAsynchronousProtocol) division)
        .submitClientRequestAsync(
            RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(server.getId())
                .setGroupId(division.getMemberId().getGroupId())
                .setCallId(CallId.getAndIncrement())
                .setMessage(Message.EMPTY)
                .setType(type)
                .build());
  }

  /// Starts a membership change that adds `follower`.
  CompletableFuture<RaftClientReply> add(FakeFollower follower) throws IOException {
    List<RaftPeer> members = new ArrayList<>(division.getRaftConf().getCurrentPeers());
    members.add(register(follower));
    return server.setConfigurationAsync(
        new SetConfigurationRequest(
            ClientId.randomId(),
            server.getId(),
            division.getMemberId().getGroupId(),
            CallId.getAndIncrement(),
            members));
  }

  /// Returns the leader's match index for a follower.
  long matchIndex(int follower) {
    return patches.followers().matchIndex(followerId(follower));
  }

  /// Confirms leadership for a read on the leader.
  CompletableFuture<Boolean> confirm() {
    return patches.followers().confirm(division, division.getId());
  }

  /// Confirms leadership for a read on a follower that is in the leader's term.
  CompletableFuture<Boolean> confirmFor(int follower) {
    return patches.followers().confirm(division, followerId(follower));
  }

  @Override
  public void close() throws IOException {
    followers.forEach(FakeFollower::close);
    patches.close(division);
  }
}
