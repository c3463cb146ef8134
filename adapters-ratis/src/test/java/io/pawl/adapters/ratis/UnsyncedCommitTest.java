// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A follower commits only what it has synced, because a leader counts that as replicated.
@Isolated("Stalls the log of every member with this id")
final class UnsyncedCommitTest {
  private static final LinkedHistory COMMON = LinkedHistory.EMPTY.elect(OLD_TERM, "a");

  @TempDir Path directory;

  @Test
  void an_entry_that_overwrites_a_synced_one_is_committed_after_its_own_sync()
      throws InterruptedException {
    AppendEntriesRequestProto commit =
        RaftRequests.append(NEW_TERM, Optional.of(TermIndex.valueOf(NEW_TERM, 1)), List.of(), 1);
    try (TestCluster cluster = new TestCluster(directory, 2)) {
      cluster.start("n2");
      RaftLog log = cluster.log("n2").division().getRaftLog();
      try (LeaderConnection deposed = new LeaderConnection(cluster.member("n2").address());
          LeaderConnection leader = new LeaderConnection(cluster.member("n2").address())) {
        deposed.send(append(COMMON.write(1)));
        deposed.acknowledgement();
        try (SlowSyncs syncs = new SlowSyncs(Deadline.TIMEOUT)) {
          syncs.add(cluster.member("n2"));
          // The truncation has to wait for the sync of this entry.
          deposed.send(append(COMMON.write(1).write(2)));
          Deadline.await(() -> log.getNextIndex() == 3);
          leader.send(append(COMMON.elect(NEW_TERM, "a")));

          assertThat(leader.acknowledgesImmediately(commit)).isFalse();
          assertThat(log.getLastCommittedIndex()).isZero();
        }
        leader.acknowledgement();
        leader.send(commit);
        Deadline.await(() -> log.getLastCommittedIndex() == 1);
      }
    }
  }

  /// Every request has the same term, because storing another would stall as well.
  private static AppendEntriesRequestProto append(LinkedHistory history) {
    return RaftRequests.append(NEW_TERM, Optional.empty(), history.entries(), -1);
  }
}
