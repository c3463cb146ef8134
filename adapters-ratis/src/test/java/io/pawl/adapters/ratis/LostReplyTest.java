// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A leader steps down just as it is about to reply to a write, and is then elected again.
@Isolated
@Tag("faults")
final class LostReplyTest {
  private static final String BEFORE_REPLY = "PendingRequests.remove";

  @TempDir Path directory;

  @Test
  @Justifies("EntrySubmitter.abandonEarlierTerms")
  void ratis_never_replies_to_the_write() throws IOException {
    try (TestLeader leader =
            new TestLeader(directory, 0, Duration.ofMillis(600), new StockRpc()::install);
        Breakpoint breakpoint = new Breakpoint("n0", BEFORE_REPLY)) {
      leader.start();
      CompletableFuture<Long> reply = leader.append();

      reelectAt(breakpoint, leader.division());

      assertThat(reply).isNotDone();
    }
  }

  @Test
  void later_writes_succeed() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1);
        Breakpoint breakpoint = new Breakpoint("n1", BEFORE_REPLY)) {
      RatisLog log = cluster.log("n1");
      log.propose(TestCluster.proposal(1));

      reelectAt(breakpoint, log.division());
      cluster.append(2);

      assertThat(cluster.applier("n1").proposals()).startsWith(1L, 2L);
    }
  }

  private static void reelectAt(Breakpoint breakpoint, RaftServer.Division leader)
      throws IOException {
    breakpoint.awaitReached();
    long term = leader.getInfo().getCurrentTerm();
    var stepDown =
        new TransferLeadershipRequest(
            ClientId.randomId(), leader.getId(), TestCluster.GROUP, 0, /* newLeader= */ null, 1000);
    leader.getRaftServer().transferLeadershipAsync(stepDown);
    await(() -> leader.getInfo().getCurrentTerm() > term);
    breakpoint.release();
    await(leader.getInfo()::isLeaderReady);
  }
}
