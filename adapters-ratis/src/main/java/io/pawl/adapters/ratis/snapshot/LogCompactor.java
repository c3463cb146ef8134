// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.time.Duration;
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

  private static final Duration PURGE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PURGE_INTERVAL = Duration.ofMillis(10);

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
    return needsEntryToPurge()
        .thenCompose(needed -> needed ? takeAfterNoop() : snapshotter.request())
        .thenCompose(this::purgeUpTo);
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

  /// Returns whether the reported snapshot is current, but the log has not been purged up to it, as
  /// when a restart came in between.
  private CompletableFuture<Boolean> needsEntryToPurge() {
    long index = snapshotter.reportedIndex();
    return snapshotter.hasAppliedAfter(index)
        ? CompletableFuture.completedFuture(false)
        : snapshotter.betweenSnapshots(() -> !isPurgedUpTo(index));
  }

  /// Appends a no-op, and then takes a snapshot. Ratis purges only for a new snapshot, and there
  /// can be none without a new entry. The no-op's result is ignored, because even a refused
  /// proposal may have advanced the log.
  private CompletableFuture<LogPosition> takeAfterNoop() {
    return log.propose(NOOP)
        .thenCompose(_ -> log.readBarrier())
        .thenCompose(_ -> needsEntryToPurge())
        .thenCompose(stillNeeded ->
            stillNeeded
                ? CompletableFuture.failedFuture(
                    LogError.NO_LEADER.fault("Purging the log requires a new entry."))
                : snapshotter.request());
  }

  /// Waits until Ratis has purged the log up to a requested snapshot, and deletes the older
  /// snapshots. A follower that is still receiving one would need the latest anyway.
  private CompletableFuture<LogPosition> purgeUpTo(LogPosition snapshot) {
    return snapshotter.betweenSnapshots(() -> {
      awaitPurge(snapshot.index());
      snapshotter.deleteReplaced();
      return snapshot;
    });
  }

  /// Ratis deletes the segments in the background, and does not report when it has finished. The
  /// request is repeated, because Ratis may answer it with a [poll][Snapshotter#poll] that began
  /// earlier, and a restarted member reports no snapshot until it has a leader.
  private void awaitPurge(long index) {
    long deadline = System.nanoTime() + PURGE_TIMEOUT.toNanos();
    while (snapshotter.reportedIndex() < index || !isPurgedUpTo(index)) {
      if (snapshotter.isClosed() || System.nanoTime() - deadline > 0) {
        throw LogError.LOG_NOT_PURGED.fault("The snapshot ends at entry %s.", index);
      }
      requestPurge();
      Uninterruptibles.sleepUninterruptibly(PURGE_INTERVAL);
    }
  }

  /// Returns whether the segments before an index are gone. The segment that contains the index may
  /// remain, because it may have been open during the purge.
  private boolean isPurgedUpTo(long index) {
    try {
      return !storedLog.hasSegmentBefore(index);
    } catch (IOException e) {
      throw LogError.LOG_FAILED.fault(e, "Cannot read %s.", storedLog.directory());
    }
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
                PURGE_TIMEOUT.toMillis(),
                MIN_NEW_ENTRIES));
  }
}
