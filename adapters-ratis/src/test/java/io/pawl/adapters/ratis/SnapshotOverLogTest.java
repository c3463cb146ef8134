// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.heartbeat;
import static io.pawl.adapters.ratis.RaftRequests.snapshotChunks;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A snapshot replaces a follower's log while its disk stalls or fails. The test plays the leader.
@Isolated("Stalls the log of every member with this id")
final class SnapshotOverLogTest {
  /// Entries 0 to 3.
  private static final LinkedHistory STORED =
      LinkedHistory.EMPTY.elect(OLD_TERM, "a").write(1).write(2).write(3);

  @TempDir Path directory;
  private TestCluster cluster;
  private LeaderConnection leader;
  private RaftLog log;
  private Path segments;

  @BeforeEach
  void start() throws InterruptedException {
    cluster = new TestCluster(directory, 2);
    cluster.start("n2");
    log = cluster.division("n2").getRaftLog();
    segments = cluster.stored("n2").directory().resolve(StoredLog.SEGMENT_DIRECTORY);
    leader = connect();
    leader.send(append(STORED));
    leader.acknowledgement();
  }

  @AfterEach
  void stop() {
    leader.close();
    cluster.close();
  }

  @Test
  void a_snapshot_waits_for_the_queued_writes() throws InterruptedException {
    // The new term starts a segment, which has to wait for the sync of entry 4.
    LinkedHistory queued = STORED.write(4).elect(NEW_TERM, "a");
    LinkedHistory later = queued.write(6).write(7);
    try (SlowSyncs syncs = new SlowSyncs(Deadline.TIMEOUT);
        LeaderConnection heartbeats = connect()) {
      syncs.add(cluster.member("n2"));
      leader.send(append(queued));
      await(() -> log.getNextIndex() == 6);

      sendSnapshot(TermIndex.valueOf(NEW_TERM, 6));

      // These round trips give the member time to install the snapshot too early.
      heartbeats.acknowledgesImmediately(heartbeat(NEW_TERM));
      assertThat(log.getSnapshotIndex()).isNegative();
    }

    await(() -> cluster.applier("n2").applied().index() == 6);
    try (LeaderConnection second = connect()) {
      second.send(
          RaftRequests.append(
              NEW_TERM, Optional.of(TermIndex.valueOf(NEW_TERM, 6)), later.from(7), -1));
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(7);
    }
    assertThat(segments.toFile().list((_, name) -> name.startsWith("log_")))
        .containsExactly("log_inprogress_7");
    assertThat(cluster.halts()).isEmpty();
  }

  @Test
  void a_member_that_cannot_remove_the_entries_that_a_snapshot_contradicts_halts_without_it()
      throws IOException, InterruptedException {
    breakSegment();

    sendSnapshot(TermIndex.valueOf(NEW_TERM, 2));

    StateMachine machine = cluster.division("n2").getStateMachine();
    await(() -> !cluster.halts().isEmpty() || machine.getLatestSnapshot() != null);
    assertThat(cluster.halts())
        .singleElement(THROWABLE)
        .hasMessageContaining("Cannot remove the entries from 2 on");
    assertThat(leader.failure()).hasMessageContaining("Cannot remove the entries from 2 on");
    assertThat(machine.getLatestSnapshot()).isNull();
  }

  /// Makes every attempt to open the segment fail, even as root.
  private void breakSegment() throws IOException {
    Path segment = segments.resolve("log_inprogress_0");
    Files.delete(segment);
    Files.createDirectory(segment);
  }

  /// Sends a snapshot, without waiting for the reply to its last chunk.
  private void sendSnapshot(TermIndex last) throws InterruptedException {
    List<InstallSnapshotRequestProto> chunks = snapshotChunks(NEW_TERM, last);
    leader.installAll(chunks.subList(0, chunks.size() - 1));
    leader.sendChunk(chunks.getLast());
  }

  private LeaderConnection connect() {
    return new LeaderConnection(cluster.member("n2").address());
  }

  /// Every request has the same term, because storing another would stall as well.
  private static AppendEntriesRequestProto append(LinkedHistory history) {
    return RaftRequests.append(NEW_TERM, Optional.empty(), history.entries(), -1);
  }
}
