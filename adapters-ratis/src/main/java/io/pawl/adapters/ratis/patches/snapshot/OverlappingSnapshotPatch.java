// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.adapters.ratis.authentication.Authenticator;
import io.pawl.adapters.ratis.authentication.LogChain;
import io.pawl.adapters.ratis.patches.election.RaftState;
import io.pawl.adapters.ratis.patches.log.DiscardedWritesPatch;
import io.pawl.adapters.ratis.timing.Timeouts;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;

/// Prepares a follower's log for a leader's snapshot. Ratis mishandles a log that already has an
/// entry at the snapshot's last index, in two cases:
///
/// - The entry matches the snapshot, and more entries follow. Ratis would keep those, but rewind
///   its writer to the snapshot, and fail at the next append. This patch makes it decline the
///   snapshot.
/// - The entry contradicts the snapshot. Ratis would keep the segment with that index, and could
///   later send its uncommitted entries to other members. This patch truncates the log there, so
///   that installing the snapshot discards all of it.
public final class OverlappingSnapshotPatch {
  private OverlappingSnapshotPatch() {}

  /// Must be called before Ratis gets a chunk. No other request may change the term or the log
  /// meanwhile.
  ///
  /// @return whether Ratis will install the snapshot with this chunk
  /// @throws IOException if the disk takes too long, or the [LogChain] refuses the snapshot
  public static boolean prepareLog(
      RaftServer.Division division, InstallSnapshotRequestProto request) throws IOException {
    long leaderTerm = request.getLeaderTerm();
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    TermIndex last = TermIndex.valueOf(chunk.getTermIndex());
    if (leaderTerm < division.getInfo().getCurrentTerm()) {
      return false;
    }
    RaftLog log = division.getRaftLog();
    commitIfLogIsLonger(log, last);
    if (!chunk.getDone()) {
      return false;
    }
    await(DiscardedWritesPatch.barrier(log), "the queued writes");
    if (last.getIndex() <= log.getLastCommittedIndex()) {
      return false;
    }
    Optional<LogChain> chain = Authenticator.of(division).map(Authenticator::chain);
    if (chain.isPresent()) {
      // The chain calls back only if the log contradicts the snapshot.
      chain.get().admitSnapshot(last, () -> truncate(division, leaderTerm, last.getIndex()));
    }
    return true;
  }

  /// Commits the snapshot's last entry, if the log has it and continues after it. The snapshot
  /// shows that the entry is committed. Ratis then declines the snapshot, and applies its own
  /// entries.
  ///
  /// @throws IOException if that entry is still waiting for the disk. The leader then retries
  private static void commitIfLogIsLonger(RaftLog log, TermIndex last) throws IOException {
    if (log.contains(last) && log.getNextIndex() > last.getIndex() + 1) {
      log.updateCommitIndex(last.getIndex(), last.getTerm(), /* isLeader= */ false);
      if (log.getLastCommittedIndex() < last.getIndex()) {
        throw new IOException("The log has entry %s, but has not synced it yet.".formatted(last));
      }
    }
  }

  private static void truncate(RaftServer.Division division, long leaderTerm, long index)
      throws IOException {
    CompletableFuture<Long> truncated;
    synchronized (division) {
      new RaftState(division).follow(leaderTerm);
      truncated = division.getRaftLog().truncate(index);
    }
    await(truncated, "truncation");
  }

  /// Throws if the disk takes too long. The leader then retries.
  private static void await(CompletableFuture<?> change, String description) throws IOException {
    IOUtils.getFromFuture(
        change,
        () -> description,
        TimeDuration.valueOf(Timeouts.TRANSFER.toMillis(), TimeUnit.MILLISECONDS));
  }
}
