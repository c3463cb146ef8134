// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;

/// Shrinks the log on request, instead of waiting until a snapshot is due.
///
/// - [#takeSnapshot] writes a snapshot, and waits until Ratis has purged the closed segments before
///   it.
/// - [#compact] also closes the open segment first, so that no earlier entry remains on disk.
///   Erasing a key or a row depends on that.
public final class LogCompactor {
  /// Appended only to advance the log. Its result is ignored, so the request ID can be constant.
  private static final Proposal NOOP = new Proposal(new RequestId(0, 0, 0), new Noop());

  private static final ClientId CLIENT_ID = ClientId.randomId();

  /// How many entries must follow the last snapshot before Ratis honors a request for another.
  private static final long MIN_NEW_ENTRIES = 1;

  private final RunningLog log;
  private final RaftServer.Division division;
  private final Snapshotter snapshotter;
  private final StoredLog storedLog;
  private final CheckedSupplier<Long, IOException> closeSegment;

  /// @param closeSegment closes the log's open segment, and returns the index of its last entry
  public LogCompactor(
      RunningLog log,
      RaftServer.Division division,
      Snapshotter snapshotter,
      StoredLog storedLog,
      CheckedSupplier<Long, IOException> closeSegment) {
    this.log = log;
    this.division = division;
    this.snapshotter = snapshotter;
    this.storedLog = storedLog;
    this.closeSegment = closeSegment;
  }

  /// Implements [RunningLog#takeSnapshot].
  public CompletableFuture<LogPosition> takeSnapshot() {
    return snapshotter
        .needsEntryToPurge()
        .thenCompose(needed -> needed ? takeAfterNoop() : snapshotter.take())
        .thenCompose(written -> snapshotter.purgeUpTo(written, this::requestPurge));
  }

  /// Implements [RunningLog#compact].
  public void compact() {
    try {
      long last = closeSegment.get();
      takeSnapshotAfter(last);
      // Check that the segment is gone, because Ratis ignores a failure to rename or delete it.
      if (storedLog.firstIndex().orElse(Long.MAX_VALUE) <= last) {
        throw LogError.LOG_NOT_PURGED.fault("Entries up to %s remain.", last);
      }
      DurableFile.sync(storedLog.directory().resolve(StoredLog.SEGMENT_DIRECTORY));
      deleteOtherCopies();
    } catch (IOException e) {
      throw LogError.LOG_FAILED.fault(e, "Cannot compact %s.", storedLog.directory());
    }
  }

  /// Takes a snapshot that ends after an index. A snapshot can only end at a proposal, but the
  /// entry at that index may be a configuration, so this appends a proposal first. That also keeps
  /// the log from becoming empty.
  private void takeSnapshotAfter(long index) {
    log.propose(NOOP).join();
    boolean isCaughtUp = log.readBarrier().join();
    if (!isCaughtUp || takeSnapshot().join().index() <= index) {
      throw LogError.NO_LEADER.fault("No entry could be committed after entry %s.", index);
    }
  }

  /// Deletes the other files that can hold old data: what repairs cut from the log, and the older
  /// snapshots.
  private void deleteOtherCopies() throws IOException {
    storedLog.discarded().clear();
    SnapshotDirectory snapshots = new SnapshotDirectory(storedLog.directory());
    snapshots.deleteOldSnapshots();
    DurableFile.sync(snapshots.path());
  }

  /// Appends a no-op, and then takes a snapshot. Ratis purges only for a new snapshot, and there
  /// can be none without a new entry. The no-op's result is ignored, because even a refused
  /// proposal may have advanced the log.
  private CompletableFuture<LogPosition> takeAfterNoop() {
    return log.propose(NOOP)
        .thenCompose(_ -> log.readBarrier())
        .thenCompose(_ -> snapshotter.needsEntryToPurge())
        .thenCompose(stillNeeded ->
            stillNeeded
                ? CompletableFuture.failedFuture(
                    LogError.NO_LEADER.fault("Purging the log requires a new entry."))
                : snapshotter.take());
  }

  /// Asks Ratis to purge the log. Ignores the response, which does not say whether anything was
  /// purged.
  private void requestPurge() {
    division
        .getRaftServer()
        .snapshotManagementAsync(
            SnapshotManagementRequest.newCreate(
                CLIENT_ID,
                division.getId(),
                division.getMemberId().getGroupId(),
                CallId.getAndIncrement(),
                Snapshotter.PURGE_TIMEOUT.toMillis(),
                MIN_NEW_ENTRIES));
  }
}
