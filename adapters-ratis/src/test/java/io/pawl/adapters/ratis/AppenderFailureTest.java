// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An appender dies of any exception, for example if its connection is replaced while it sends.
/// Each defect is shown in stock Ratis, and then with the patches.
final class AppenderFailureTest {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(600);

  @TempDir Path directory;

  @AfterEach
  void removeInjection() {
    CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
  }

  @Test
  @Tag("faults")
  @Justifies("FailedAppenderPatch")
  void ratis_adds_a_node_that_has_received_nothing() throws IOException {
    try (TestLeader leader = start(new StockRpc()::install);
        FakeFollower silent = silentNode()) {
      failNextRequest(leader, 2);

      leader.add(silent);

      await(() -> leader.division().getRaftConf().getCurrentPeers().size() == 4);
    }
  }

  @Test
  void a_node_is_added_only_once_it_has_caught_up() throws IOException {
    try (TestLeader leader = start((properties, parameters) -> {});
        FakeFollower silent = silentNode()) {
      failNextRequest(leader, 2);

      assertThat(tryToAdd(leader, silent)).isFalse();

      assertThat(leader.division().getRaftConf().getCurrentPeers()).hasSize(3);
    }
  }

  @Test
  @Tag("faults")
  @Justifies("FailedAppenderPatch")
  void ratis_stops_replicating_to_a_member_after_a_failed_join() throws IOException {
    try (TestLeader leader = start(new StockRpc()::install)) {
      failAppenderAndThenJoin(leader);

      assertThat(leader.division().getInfo().getFollowerNextIndices()).hasSize(1);
    }
  }

  @Test
  @Tag("faults")
  void a_member_keeps_receiving_entries_after_a_failed_join() throws IOException {
    try (TestLeader leader = start((properties, parameters) -> {})) {
      failAppenderAndThenJoin(leader);

      long index = Deadline.join(leader.append());

      await(() -> leader.follower(0).received().contains(index));
    }
  }

  private static void failAppenderAndThenJoin(TestLeader leader) throws IOException {
    Deadline.join(failNextRequest(leader, 0));
    leader.follower(0).awaitHeartbeats(2);
    try (FakeFollower silent = silentNode()) {
      assertThat(tryToAdd(leader, silent)).isFalse();
    }
  }

  private static boolean tryToAdd(TestLeader leader, FakeFollower node) throws IOException {
    return Deadline.join(
        leader.add(node).thenApply(RaftClientReply::isSuccess).exceptionally(timeout -> false));
  }

  private TestLeader start(BiConsumer<RaftProperties, Parameters> overrides) throws IOException {
    TestLeader leader = new TestLeader(directory, 2, ELECTION_TIMEOUT, overrides);
    leader.start();
    return leader;
  }

  private static FakeFollower silentNode() throws IOException {
    FakeFollower node = new FakeFollower(TestCluster.HOST);
    node.delayReplies();
    return node;
  }

  /// Makes a follower's appender throw once. The result completes when it has.
  private static CompletableFuture<Void> failNextRequest(TestLeader leader, int follower) {
    CompletableFuture<Void> failed = new CompletableFuture<>();
    ThreadGroup leaderThreads = leader.division().getThreadGroup();
    CodeInjectionForTesting.put(
        GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
        (sender, _, arguments) -> {
          // The hook is global, and the leaders of other tests use the same ids.
          if (leaderThreads.equals(Thread.currentThread().getThreadGroup())
              && arguments[0] instanceof AppendEntriesRequestProto request
              && request
                  .getServerRequest()
                  .getReplyId()
                  .equals(TestLeader.followerId(follower).toByteString())
              && failed.complete(null)) {
            throw new IllegalStateException("Injected failure.");
          }
          return false;
        });
    return failed;
  }
}
