// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RelayProtocol.PROPOSE;
import static io.pawl.adapters.ratis.RelayProtocol.READ_INDEX;
import static io.pawl.adapters.ratis.RelayProtocol.REMOVE;
import static io.pawl.adapters.ratis.TestCluster.await;
import static io.pawl.adapters.ratis.TestCluster.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.RelayProtocol.Request;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Proposals and read barriers on every member of a real cluster. */
@Execution(ExecutionMode.CONCURRENT)
final class RelayTest {
  @TempDir Path home;

  @Test
  void admission_control_applies_to_each_relayed_proposal_individually() {
    try (TestCluster cluster = TestCluster.started(home, 3)) {
      RatisLog follower = cluster.log(cluster.awaitFollowers().get(0));
      String leader = cluster.awaitLeader();
      Result full = new Result.Refused(Sentinel.OVERLOADED, "The disk is full.");
      cluster.setAdmission(
          leader, proposal -> Optional.of(full).filter(any -> proposal.id().low() % 2 == 1));

      List<CompletableFuture<Result>> results =
          LongStream.range(0, 100).mapToObj(number -> follower.propose(request(number))).toList();

      for (int number = 0; number < results.size(); number++) {
        assertThat(results.get(number).join())
            .isEqualTo(number % 2 == 1 ? full : new Result.Done(number, 0));
      }
      assertThat(cluster.log(leader).propose(request(101)).join()).isEqualTo(full);
      assertThat(cluster.applier(leader).requests()).hasSize(50).allMatch(n -> n % 2 == 0);
    }
  }

  /**
   * If the read index were the leader's applied index, it would miss entries that followers have
   * already applied.
   */
  /** The socket accepts connections and never responds, like a paused process. */
  @Test
  void calls_to_an_unresponsive_leader_time_out() throws IOException {
    try (ServerSocket paused = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        RemoteLeader leader =
            new RemoteLeader(
                new TestCluster(home, 1).settings("n1", null),
                () -> Optional.of(new Member("n2-1", "127.0.0.1:" + paused.getLocalPort(), "http")),
                () -> 1)) {
      CompletableFuture<Result> write = leader.propose(request(1));
      CompletableFuture<Long> read = leader.readIndex();
      CompletableFuture<Void> change = leader.remove("n3-1");

      assertThat(write.join()).isEqualTo(new Result.Unknown());
      assertThatThrownBy(read::join).hasMessageContaining("DEADLINE_EXCEEDED");
      assertThatThrownBy(change::join).hasMessageContaining("NO_LEADER");
    }
  }

  @Test
  void the_leader_refuses_requests_that_are_malformed_misdirected_or_from_a_removed_member() {
    try (TestCluster cluster = TestCluster.started(home, 3)) {
      List<String> followers = cluster.awaitFollowers();
      Member leader = cluster.member(cluster.awaitLeader());
      String member = cluster.member(followers.get(0)).id();
      String removed = cluster.member(followers.get(1)).id();
      RatisLog log = cluster.log(leader.node());
      await(() -> log.remove(removed).handle((done, failure) -> failure == null).join());
      ClusterId own = TestCluster.CLUSTER;
      Bytes valid = Proposal.encode(List.of(request(1)));
      Bytes term = RelayProtocol.encode(log.status().term());
      Bytes otherTerm = RelayProtocol.encode(log.status().term() + 1);
      String id = leader.id();

      assertRefused(
          leader,
          PROPOSE,
          new Request(own, id, member, valid.and(valid.prefix(9))),
          "ENTRY_MALFORMED");
      assertRefused(
          leader, PROPOSE, new Request(new ClusterId(3, 4), id, member, valid), "instead of");
      assertRefused(leader, PROPOSE, new Request(own, "n1-0", member, valid), "instead of");
      assertRefused(leader, PROPOSE, new Request(own, id, removed, valid), "is not a member");
      assertRefused(leader, READ_INDEX, new Request(own, id, removed, term), "is not a member");
      assertRefused(
          leader, READ_INDEX, new Request(own, id, member, otherTerm), "is not the leader");
      assertRefused(
          leader,
          REMOVE,
          new Request(own, id, removed, new ByteTape().text(member).bytes()),
          "is not a member");

      cluster.append(2);
      assertThat(cluster.applier(leader.node()).requests()).containsExactly(2L);
    }
  }

  private static void assertRefused(
      Member leader, MethodDescriptor<Bytes, Bytes> method, Request request, String reason) {
    ManagedChannel channel = NettyChannelBuilder.forTarget(leader.address()).usePlaintext().build();
    try {
      Bytes response =
          ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request.encode());
      assertThatThrownBy(() -> RelayProtocol.valueOf(response, cursor -> true))
          .isInstanceOf(Fault.class)
          .hasMessageContaining(reason);
    } finally {
      channel.shutdownNow();
    }
  }
}
