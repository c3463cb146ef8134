// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.PinnedCertificates.EXPIRED;
import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.entries;
import static io.pawl.adapters.ratis.RaftRequests.heartbeat;
import static io.pawl.adapters.ratis.RaftRequests.overwriting;
import static io.pawl.adapters.ratis.RaftRequests.snapshot;
import static io.pawl.adapters.ratis.RaftRequests.voteRequest;
import static io.pawl.ports.testkit.Deadline.await;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.FakeFollower.Loss;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Reproduces the defects that the adapter works around, using Pawl's settings but none of its
/// patches.
///
/// Every test asserts the *wrong* behavior, so a failure after a Ratis upgrade is good news: it
/// names a patch that may no longer be needed. A fix can also make a test block, hence the timeout.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class StockRatisTest {
  private static final Duration FREQUENT_HEARTBEATS = Duration.ofMillis(20);
  private static final Duration RARE_HEARTBEATS = Duration.ofMinutes(10);
  private static final long ONE_MINUTE_MILLIS = 60_000;

  @TempDir Path directory;
  private final StockRpc rpc = new StockRpc();
  private final SlowDisk disk = new SlowDisk();

  @Test
  @Justifies("the recipient check in PatchedServer")
  void a_follower_acknowledges_entries_addressed_to_another_member() throws Exception {
    AppendEntriesRequestProto.Builder request = entries(OLD_TERM, 0, 0).toBuilder();
    request.getServerRequestBuilder().setReplyId(ByteString.copyFromUtf8("someone-else"));
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      leader.send(request.build());

      assertThat(leader.acknowledgement().getServerReply().getSuccess()).isTrue();
    }
  }

  @Test
  @Justifies("the allowlist in PatchedServer")
  void anyone_who_can_connect_can_delete_the_log() throws Exception {
    try (TestFollower follower = follower()) {
      RaftServer.Division division = follower.division();
      RaftPeer peer =
          RaftPeer.newBuilder().setId(division.getId()).setAddress(follower.address()).build();
      RaftGroup group = RaftGroup.valueOf(division.getMemberId().getGroupId(), peer);
      try (RaftClient stranger =
          RaftClient.newBuilder()
              .setProperties(new RaftProperties())
              .setRaftGroup(group)
              .setRetryPolicy(RetryPolicies.noRetry())
              .build()) {
        stranger
            .getGroupManagementApi(peer.getId())
            .remove(group.getGroupId(), /* deleteDirectory= */ true, /* renameDirectory= */ false);
      }

      assertThat(division.getRaftStorage().getStorageDir().getRoot()).doesNotExist();
    }
  }

  @Test
  @Justifies("the wait for earlier appends in EarlyAckPatch")
  void resent_entries_are_acknowledged_before_they_are_synced() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection first = follower.connect();
        LeaderConnection second = follower.connect()) {
      disk.stall();
      first.send(entries(OLD_TERM, 0, 2));
      await(() -> follower.log().getNextIndex() == 3);

      second.send(entries(OLD_TERM, 0, 2));

      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(2);
      assertThat(follower.log().getFlushIndex()).isLessThan(2);
    }
  }

  @Test
  @Justifies("EarlyAckPatch.whenSynced")
  void entries_that_overwrite_others_are_acknowledged_before_they_are_synced() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection oldLeader = follower.connect();
        LeaderConnection newLeader = follower.connect()) {
      // Block the log writer, so that both of the new leader's requests share the next sync.
      disk.stall();
      oldLeader.send(entries(OLD_TERM, 0, 0));
      disk.awaitSync();
      oldLeader.send(entries(OLD_TERM, 1, 9));
      await(() -> follower.log().getNextIndex() == 10);
      newLeader.send(overwriting(5, 7));
      newLeader.send(entries(NEW_TERM, 8, 9));
      await(() -> follower.log().contains(TermIndex.valueOf(NEW_TERM, 9)));

      disk.finishOneSync(); // entry 0
      disk.finishOneSync(); // the old leader's entries 1 to 9

      assertThat(newLeader.acknowledgement().getMatchIndex()).isEqualTo(7);
      assertThat(follower.log().getFlushIndex()).isLessThan(7);
    }
  }

  /// The old leader can now commit an entry that the new leader does not have.
  @Test
  @Justifies("EarlyAckPatch.exclusively")
  void an_entry_is_acknowledged_after_a_vote_for_a_candidate_that_lacks_it() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection oldLeader = follower.connect()) {
      RaftServer.Division division = follower.division();
      // The read lock stalls the append after its term check, as a preempted thread would.
      AutoCloseable readLock = ((RaftLogBase) follower.log()).readLock();
      try (readLock) {
        oldLeader.send(entries(OLD_TERM, 0, 0));
        await(() -> division.getInfo().getCurrentTerm() == OLD_TERM);

        var vote = division.getRaftServer().requestVote(voteRequest(NEW_TERM));
        assertThat(vote.getServerReply().getSuccess()).isTrue();
      }

      assertThat(oldLeader.acknowledgement().getServerReply().getSuccess()).isTrue();
    }
  }

  @Test
  @Justifies("UnmatchedCommitPatch")
  void a_heartbeat_commits_an_entry_that_the_leader_may_not_have() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      leader.send(entries(OLD_TERM, 0, 0));
      assertThat(leader.acknowledgement().getMatchIndex()).isZero();

      // Without a previous entry, the heartbeat does not show that the two logs match at index 0.
      leader.send(heartbeat(NEW_TERM).toBuilder().setLeaderCommit(0).build());

      await(() -> follower.log().getLastCommittedIndex() == 0);
    }
  }

  @Test
  @Justifies("LostAckPatch")
  void an_entry_is_not_resent_after_its_acknowledgement_is_lost() throws Exception {
    try (TestLeader leader = leader(1, FREQUENT_HEARTBEATS)) {
      FakeFollower follower = leader.follower(0);
      follower.loseNextReply(Loss.DISCONNECT);

      CompletableFuture<Long> write = leader.append();
      await(() -> follower.received().contains(1L));
      follower.awaitHeartbeats(10);

      assertThat(write).isNotDone();
    }
  }

  /// A node that retries a failed join is in this state, and so never catches up.
  @Test
  @Justifies("UncountedEntriesPatch")
  void entries_rejected_as_already_committed_never_count_as_replicated() throws Exception {
    try (TestLeader leader = unstartedLeader(2, FREQUENT_HEARTBEATS, properties -> {})) {
      leader.follower(1).rejectAsCommitted();
      leader.start();

      leader.follower(1).awaitHeartbeats(10);

      assertThat(rpc.appender(1).getFollower().getMatchIndex())
          .isEqualTo(RaftLog.INVALID_LOG_INDEX);
    }
  }

  /// The minimum wait is Ratis' only way to batch, and it applies even when nothing is in flight.
  @Test
  @Justifies("BatchDelay")
  void batching_delays_an_entry_even_if_no_request_is_in_flight() throws Exception {
    try (TestLeader leader = leader(1, RARE_HEARTBEATS)) {
      GrpcLogAppender stopped = rpc.appender(0);
      stopped.stopAsync().join();
      RaftProperties properties = stopped.getServer().getRaftServer().getProperties();
      RaftServerConfigKeys.Log.Appender.setWaitTimeMin(
          properties, TimeDuration.ONE_MINUTE.multiply(3));
      // This appender is never started, so its state cannot change under the assertions.
      GrpcLogAppender appender =
          new GrpcLogAppender(stopped.getServer(), stopped.getLeaderState(), stopped.getFollower());

      leader.append();
      await(appender::hasAppendEntries);

      assertThat(appender.hasPendingDataRequests()).isFalse();
      assertThat(appender.getWaitTimeMs()).isGreaterThan(ONE_MINUTE_MILLIS);
    }
  }

  @Test
  @Justifies("the 1 ms minimum in PatchedAppender.getWaitTimeMs")
  void the_appender_spins_while_an_up_to_date_follower_is_disconnected() throws Exception {
    try (TestLeader leader = leader(1, RARE_HEARTBEATS)) {
      GrpcLogAppender appender = rpc.appender(0);

      leader.follower(0).close();

      await(() -> appender.getWaitTimeMs() == 0);
      assertThat(appender.newAppendEntriesRequest(0, /* heartbeat= */ false))
          .as("the request to send")
          .isNull();
    }
  }

  @Test
  @Justifies("LateCommitPatch")
  void followers_do_not_learn_of_a_commit_until_the_next_heartbeat() throws Exception {
    try (TestLeader leader = leader(1, RARE_HEARTBEATS)) {
      GrpcLogAppender appender = rpc.appender(0);

      assertThat(appender.getRaftLog().getLastCommittedIndex()).isZero();
      assertThat(appender.getWaitTimeMs()).isGreaterThan(ONE_MINUTE_MILLIS);
      assertThat(leader.follower(0).committed()).isEqualTo(RaftLog.INVALID_LOG_INDEX);
    }
  }

  @Test
  @Justifies("DeadConnectionPatch")
  void a_connection_that_never_responds_is_kept() throws Exception {
    try (TestLeader leader = leader(1, FREQUENT_HEARTBEATS)) {
      GrpcLogAppender appender = rpc.appender(0);
      PeerProxyMap<?> channels = appender.getServerRpc().getProxies();
      Object channel = channels.getProxy(appender.getFollowerId());
      long twoTimeouts = 2 * RaftServerConfigKeys.Rpc.REQUEST_TIMEOUT_DEFAULT.toLong(MILLISECONDS);

      leader.follower(0).delayReplies();
      await(() -> appender.getFollower().getLastRpcResponseTime().elapsedTimeMs() > twoTimeouts);

      assertThat(channel).isSameAs(channels.getProxy(appender.getFollowerId()));
    }
  }

  @Test
  @Justifies("StaleAddressPatch")
  void the_first_address_of_a_peer_is_kept() throws Exception {
    List<String> dialed = new ArrayList<>();
    RaftPeer.Builder peer = RaftPeer.newBuilder().setId("n1");
    try (PeerProxyMap<Closeable> channels =
        new PeerProxyMap<>(
            "n2",
            target -> {
              dialed.add(target.getAddress());
              return () -> {};
            })) {
      channels.addRaftPeers(peer.setAddress("old:7000").build());
      channels.addRaftPeers(peer.setAddress("new:7000").build());

      channels.getProxy(peer.build().getId());
    }

    assertThat(dialed).containsExactly("old:7000");
  }

  @Test
  @Justifies("LostWakeupPatch")
  void a_signal_sent_just_before_the_appender_waits_is_lost() throws Exception {
    AwaitForSignal signal = new AwaitForSignal("appender");

    signal.signal();

    assertThat(signal.await(1, MILLISECONDS)).isFalse();
  }

  @Test
  @Justifies("the heartbeat rounds in StaleReadPatch and Leadership")
  void a_partitioned_leader_serves_linearizable_reads() throws Exception {
    Consumer<RaftProperties> linearizable =
        properties ->
            RaftServerConfigKeys.Read.setOption(
                properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    try (TestLeader leader = unstartedLeader(1, FREQUENT_HEARTBEATS, linearizable)) {
      leader.start();
      // Ratis caches the confirmation just after the first read returns; the second waits for that.
      leader.read().join();
      leader.read().join();

      leader.follower(0).delayReplies();

      assertThat(leader.read().join().isSuccess()).isTrue();
    }
  }

  /// Ratis checks for the timeout only when the new node replies or the leader has been idle.
  @Test
  @Justifies("the progress check in PatchedLeaderState.checkHealth")
  void adding_a_dead_node_does_not_time_out_while_the_leader_is_busy() throws Exception {
    Consumer<RaftProperties> shortTimeout =
        properties ->
            RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.ONE_MILLISECOND);
    try (TestLeader leader = unstartedLeader(1, FREQUENT_HEARTBEATS, shortTimeout);
        FakeFollower dead = new FakeFollower(TestCluster.HOST)) {
      leader.start();
      dead.delayReplies();

      CompletableFuture<RaftClientReply> change = leader.add(dead);
      for (int i = 0; i < 10; i++) {
        leader.append().join();
        leader.follower(0).awaitHeartbeats(1);
      }

      assertThat(change).isNotDone();
    }
  }

  @Test
  @Justifies("FailedTransferPatch")
  void a_transfer_that_fails_at_once_makes_the_leader_refuse_writes() throws Exception {
    try (TestLeader leader = leader(1, FREQUENT_HEARTBEATS)) {
      try (FailingTransfers transfers = new FailingTransfers(leader.division())) {
        assertThat(transfers.requestUnpatched(TestLeader.followerId(0)).isSuccess()).isFalse();
      }
      leader.follower(0).awaitHeartbeats(10);

      assertThat(leader.write().join().getException())
          .isInstanceOf(LeaderSteppingDownException.class);
    }
  }

  @Test
  @Justifies("UnpurgedSegmentPatch")
  void entries_in_the_open_segment_cannot_be_purged() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      long snapshot = cluster.log("n1").takeSnapshot().join().index();
      RaftLog log = cluster.log("n1").division().getRaftLog();

      log.purge(snapshot).join();

      assertThat(log.getStartIndex()).isZero();
    }
  }

  @Test
  @Justifies("UnfitCandidatePatch")
  void a_state_machine_cannot_veto_its_own_candidacy() {
    Stream<String> callbacks =
        Stream.of(
                StateMachine.EventApi.class,
                StateMachine.LeaderEventApi.class,
                StateMachine.FollowerEventApi.class)
            .flatMap(api -> Stream.of(api.getMethods()))
            .map(Method::getName);

    // Pinned exactly, because a hook for this could have any name.
    assertThat(callbacks.distinct().sorted())
        .containsExactly(
            "notifyConfigurationChanged",
            "notifyExtendedNoLeader",
            "notifyFollowerSlowness",
            "notifyGroupRemove",
            "notifyInstallSnapshotFromLeader",
            "notifyLeaderChanged",
            "notifyLeaderReady",
            "notifyLogFailed",
            "notifyNotLeader",
            "notifyServerShutdown",
            "notifySnapshotInstalled",
            "notifyTermIndexUpdated");
  }

  @Test
  @Justifies("MemberTls")
  void the_tls_configuration_does_not_accept_an_ssl_context() {
    Stream<Class<?>> parameterTypes =
        Stream.<Executable[]>of(
                GrpcTlsConfig.class.getConstructors(), GrpcTlsConfig.Builder.class.getMethods())
            .flatMap(Stream::of)
            .flatMap(executable -> Stream.of(executable.getParameterTypes()));

    assertThat(parameterTypes.map(Class::getSimpleName))
        .contains("KeyManager")
        .noneMatch(type -> type.equalsIgnoreCase("SSLContext"));
  }

  /// To Ratis, this looks like a certificate that expired after the handshake accepted it.
  @Test
  @Justifies("ExpiringTls")
  void a_connection_outlives_its_certificate(@TempDir Path keyStores) throws Exception {
    PinnedCertificates certificates = PinnedCertificates.create(keyStores, EXPIRED);
    GrpcTlsConfig tls =
        new GrpcTlsConfig(
            certificates.keyManager(EXPIRED),
            certificates.trustManager(Map.of(0, EXPIRED)),
            /* mTlsEnabled= */ true);
    try (TestFollower follower =
        new TestFollower(
            directory,
            disk,
            (properties, parameters) -> {
              rpc.install(properties, parameters);
              GrpcConfigKeys.TLS.setConf(parameters, tls);
            })) {
      int port = HostAndPort.fromString(follower.address()).getPort();
      SSLContext client = certificates.context(EXPIRED, Map.of(port, EXPIRED));
      try (LeaderConnection leader = new LeaderConnection(follower.address(), client)) {
        leader.send(entries(OLD_TERM, 0, 0));

        assertThat(leader.acknowledgement().getServerReply().getSuccess()).isTrue();
      }
    }
  }

  private TestFollower follower() throws IOException {
    return new TestFollower(directory, disk, rpc::install);
  }

  private TestLeader leader(int followers, Duration heartbeatInterval) throws IOException {
    TestLeader leader = unstartedLeader(followers, heartbeatInterval, properties -> {});
    leader.start();
    return leader;
  }

  /// Creates a leader that does not step down, however slow the machine is.
  private TestLeader unstartedLeader(
      int followers, Duration heartbeatInterval, Consumer<RaftProperties> overrides)
      throws IOException {
    return new TestLeader(
        directory,
        followers,
        heartbeatInterval.multipliedBy(2),
        (properties, parameters) -> {
          rpc.install(properties, parameters);
          RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_DAY);
          RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
              properties, TimeDuration.ONE_DAY);
          overrides.accept(properties);
        });
  }
}
