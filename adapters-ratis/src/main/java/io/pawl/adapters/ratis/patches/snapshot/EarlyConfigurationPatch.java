// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.adapters.ratis.authentication.Authenticator;
import io.pawl.adapters.ratis.authentication.LogChain;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.election.RaftState;
import io.pawl.adapters.ratis.patches.log.DiscardedWritesPatch;
import io.pawl.adapters.ratis.timing.Timeouts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;

/// Adopts the configuration that accompanies a snapshot, together with the snapshot.
///
/// Ratis adopts it with every chunk, even one from a deposed leader, and ignores a failure to store
/// it. A member that restarts during a transfer would have replaced its configuration with one that
/// it cannot authenticate, because the key arrives with the snapshot.
public final class EarlyConfigurationPatch {
  private EarlyConfigurationPatch() {}

  /// Installs a chunk. No other request may change the term or the log meanwhile.
  public static InstallSnapshotReplyProto install(
      RaftServer.Division division, InstallSnapshotRequestProto request) throws IOException {
    LogEntryProto configuration = request.getLastRaftConfigurationLogEntryProto();
    InstallSnapshotRequestProto.SnapshotChunkProto chunk = request.getSnapshotChunk();
    Optional<LogChain> chain = Authenticator.of(division).map(Authenticator::chain);
    TermIndex last = TermIndex.valueOf(chunk.getTermIndex());
    boolean isCurrent = request.getLeaderTerm() >= division.getInfo().getCurrentTerm();
    if (isCurrent) {
      commitIfLogIsLonger(division.getRaftLog(), last);
      if (chunk.getDone()) {
        await(DiscardedWritesPatch.barrier(division.getRaftLog()), "the queued writes");
      }
    }
    boolean installs =
        isCurrent
            && chunk.getDone()
            && last.getIndex() > division.getRaftLog().getLastCommittedIndex();
    if (installs && chain.isPresent()) {
      long term = request.getLeaderTerm();
      chain.get().admitSnapshot(last, () -> truncate(division, term, last.getIndex()));
    }
    if (installs && request.hasLastRaftConfigurationLogEntryProto()) {
      chain.ifPresent(it -> it.addConfiguration(configuration));
      // Store the configuration first. After a crash, it may be newer than the snapshot, but it
      // must never be older.
      StoredLog.of(division).configuration().write(configuration);
      synchronized (division) {
        new RaftState(division).configure(List.of(configuration));
      }
    }
    return division
        .getRaftServer()
        .installSnapshot(request.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
  }

  /// Makes Ratis decline a snapshot that ends in the middle of the log. It would keep the later
  /// entries, but rewind its writer to the snapshot, and fail at the next append. The snapshot
  /// shows that its last entry is committed, so the member can apply its own entries instead.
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

  /// Truncates the log at the index where a snapshot contradicts it, so that installing the
  /// snapshot discards the whole log. Otherwise, Ratis would keep the segment with that index, and
  /// could later send its uncommitted entries to other members.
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
