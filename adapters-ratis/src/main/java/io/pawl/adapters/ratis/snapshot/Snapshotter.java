// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.Snapshots;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes snapshots in the background, one at a time, while entries continue to be applied.
/// Thread-safe. A snapshot goes through three stages:
///
/// 1. It is *due* once the log has reached its [LogLimit], or when [#request] requests one.
/// 2. It is *written* to a temporary file, and then moved into the [SnapshotDirectory].
/// 3. It is *reported* to Ratis, which then purges the log up to it. A leader delays this while a
///    follower still needs those entries.
///
/// Ratis drives these stages, by calling [#poll] as it applies entries.
///
/// Installing a snapshot must not overlap with writing one, so that goes through this class too.
/// The [LogCompactor] builds on it to shrink the log on request.
public final class Snapshotter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Snapshotter.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  /// The log that is kept for a follower may exceed the size of the snapshot by this much.
  private static final long CATCH_UP_BYTES = 256L << 20;

  /// No entries are kept for a follower that has not responded for this long.
  private static final Duration FOLLOWER_TIMEOUT = Duration.ofSeconds(5);

  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  private final Applier applier;
  private final Snapshots snapshots;

  /// Returns the lowest match index among the followers that have responded within the given time.
  private final ToLongFunction<Duration> lowestMatchIndex;

  private final SnapshotDirectory directory;
  private final StoredLog storedLog;
  private final Path tempFile;
  private final long snapshotEvery;

  private final ThreadOwner threads = new ThreadOwner();
  private final Executor executor = threads.pool(ThreadRole.SNAPSHOT, 1);
  private volatile boolean isClosed;

  /// Held while a snapshot is written or installed.
  private final Object snapshotLock = new Object();

  private volatile @Nullable SingleFileSnapshotInfo reported;

  /// The index up to which explicit requests for a snapshot purge the log.
  private final AtomicLong requestedIndex = new AtomicLong();

  private final LogGrowth growth = new LogGrowth();

  /// After a failure, the time until which only a request starts a snapshot. Guarded by `this`.
  private long retryAtNanos = System.nanoTime();

  /// The snapshot that was started last, or null before the first. Guarded by `this`.
  private @Nullable CompletableFuture<LogPosition> lastStarted;

  public Snapshotter(
      LogSettings settings,
      Applier applier,
      Snapshots snapshots,
      SnapshotDirectory directory,
      ToLongFunction<Duration> lowestMatchIndex) {
    this.applier = applier;
    this.snapshots = snapshots;
    this.lowestMatchIndex = lowestMatchIndex;
    this.directory = directory;
    this.storedLog = StoredLog.of(settings.files());
    this.tempFile = settings.files().directory().resolve(".pawl-snapshot.new");
    this.snapshotEvery = settings.snapshotEvery();
    deleteTempFile();
  }

  /// Deletes the partial snapshot left by a failure or a crash. If the disk is full, the log needs
  /// the space.
  private void deleteTempFile() {
    try {
      directory.requireInPlace();
      Files.deleteIfExists(tempFile);
    } catch (IOException e) {
      LOG.debug("Cannot delete {}.", tempFile, e);
    }
  }

  // Deciding when to write a snapshot, and when to report it.

  /// Counts the log from before a restart toward the next snapshot, in whole segments.
  public void countStoredLog() throws IOException {
    growth.startAt(storedLog.sizeAfter(reportedIndex()));
  }

  /// Records that an entry of the given size was applied.
  public void onEntryApplied(int length) {
    growth.add(length);
  }

  /// Returns the latest snapshot that Ratis knows of, or null if there is none.
  public @Nullable SingleFileSnapshotInfo reported() {
    return reported;
  }

  /// Returns 0 if no snapshot has been reported.
  long reportedIndex() {
    SingleFileSnapshotInfo snapshot = reported;
    return snapshot == null ? 0 : snapshot.getIndex();
  }

  /// Reports a snapshot, unless a later one has been reported.
  public synchronized void report(SingleFileSnapshotInfo snapshot) {
    if (reported == null || snapshot.getIndex() > reportedIndex()) {
      reported = snapshot;
      growth.onSnapshotReported();
    }
  }

  /// Durably stores the snapshot that has just been received, and reports it at once. Ratis is
  /// about to discard the log. With an empty log, it decides votes by comparing the candidate's log
  /// with the reported snapshot.
  ///
  /// @return the index of the snapshot
  public long acceptReceived() throws IOException {
    directory.publishReceived();
    report(requireNonNull(directory.getLatestSnapshot()));
    return reportedIndex();
  }

  /// Reports a finished snapshot once its entries may be purged. If there is none, starts one in
  /// the background when it is due.
  ///
  /// @return the index of the snapshot that this call has reported, or -1
  public long poll(long appliedIndex) {
    SingleFileSnapshotInfo latest = directory.getLatestSnapshot();
    if (latest == null || latest.getIndex() <= reportedIndex()) {
      startIfDue(appliedIndex);
    } else if (latest.getIndex() <= appliedIndex && mayPurge(latest, appliedIndex)) {
      report(latest);
      return latest.getIndex();
    }
    return RaftLog.INVALID_LOG_INDEX;
  }

  /// An empty store, which reports index 0, has nothing to write.
  private void startIfDue(long appliedIndex) {
    if (isDueAt(appliedIndex) && applier.lastApplied().position().index() > 0) {
      startUnlessRecentlyFailed();
    }
  }

  /// Returns whether the log since the last snapshot has too many entries or bytes.
  public boolean isDueAt(long index) {
    LogLimit limit = LogLimit.after(sizeOf(reported), snapshotEvery, HEAP_BYTES);
    return index - reportedIndex() >= limit.entries() || growth.unpurgedBytes() >= limit.bytes();
  }

  /// Returns whether the log may be purged up to a snapshot. A leader keeps the entries that a
  /// responsive follower lacks. Under write load, that follower would otherwise need another
  /// snapshot each time that it had received one. The exceptions are a requested snapshot, whose
  /// purpose is to purge, and a log that has outgrown the snapshot or the heap.
  private boolean mayPurge(SingleFileSnapshotInfo snapshot, long appliedIndex) {
    return lowestMatchIndex.applyAsLong(FOLLOWER_TIMEOUT) >= snapshot.getIndex()
        || requestedIndex.get() > reportedIndex()
        || growth.unpurgedBytes() >= CATCH_UP_BYTES + snapshot.getFile().getFileSize()
        || appliedIndex - reportedIndex() >= LogLimit.maxRetainedEntries(HEAP_BYTES);
  }

  // Snapshots on request.

  /// Returns a snapshot of every entry that has been applied so far. If an older one is in
  /// progress, this starts another after it. It does not wait out the delay after a failure,
  /// because the operator may just have freed space.
  public synchronized CompletableFuture<LogPosition> request() {
    long index = applier.lastApplied().position().index();
    if (index == 0) {
      return CompletableFuture.failedFuture(LogError.SNAPSHOT_EMPTY.fault(""));
    }
    // Allow the purge before writing. Writing deletes all but the latest snapshot, so Ratis must
    // not be left using an older one.
    requestedIndex.accumulateAndGet(index, Math::max);
    return startIfIdle()
        .thenCompose(written ->
            written.index() < index ? startIfIdle() : CompletableFuture.completedFuture(written))
        .thenApply(written -> {
          requestedIndex.accumulateAndGet(written.index(), Math::max);
          return written;
        });
  }

  /// Returns whether an entry has been applied after an index.
  boolean hasAppliedAfter(long index) {
    return applier.lastApplied().position().index() > index;
  }

  /// Runs a task on the thread that writes snapshots, so that none is written meanwhile.
  <T> CompletableFuture<T> betweenSnapshots(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, executor);
  }

  /// Deletes the older snapshots, unless the latest has yet to be reported. Until then, Ratis still
  /// uses an older one.
  void deleteReplaced() {
    try {
      if (directory.latestIndex() == reportedIndex()) {
        directory.deleteOldSnapshots();
      }
    } catch (IOException e) {
      throw LogError.LOG_FAILED.fault(e, "Cannot delete a snapshot: %s.", e.getMessage());
    }
  }

  boolean isClosed() {
    return isClosed;
  }

  // Writing and installing.

  private synchronized void startUnlessRecentlyFailed() {
    if (System.nanoTime() - retryAtNanos >= 0) {
      startIfIdle();
    }
  }

  /// Starts a snapshot, unless one is in progress.
  private synchronized CompletableFuture<LogPosition> startIfIdle() {
    if (lastStarted == null || lastStarted.isDone()) {
      // A failure is recorded before the future completes, so that no snapshot starts in between.
      lastStarted =
          CompletableFuture.supplyAsync(this::write, executor)
              .exceptionallyCompose(this::onFailure);
    }
    return lastStarted;
  }

  private synchronized CompletableFuture<LogPosition> onFailure(Throwable cause) {
    retryAtNanos = System.nanoTime() + RETRY_DELAY.toNanos();
    LOG.error(
        "Snapshot failed. No data was lost, but the log will keep growing until one succeeds.",
        cause);
    return CompletableFuture.failedFuture(cause);
  }

  /// Writes and publishes a snapshot on the calling thread. Before Ratis has started, it replaces
  /// an existing one at the same position.
  public LogPosition write() {
    synchronized (snapshotLock) {
      try {
        directory.deleteOldSnapshots();
        long covered = growth.uncoveredBytes();
        LogPosition position = snapshots.writeSnapshot(tempFile);
        directory.publish(tempFile, position);
        growth.onSnapshotWritten(covered);
        return position;
      } catch (IOException e) {
        throw LogError.LOG_FAILED.fault(e, "Cannot write the snapshot: %s.", e.getMessage());
      } finally {
        deleteTempFile();
      }
    }
  }

  /// Replaces the state with a snapshot, after waiting for any snapshot in progress.
  public void install(Path snapshot) {
    synchronized (snapshotLock) {
      SnapshotDirectory.install(snapshot, applier, snapshots::readSnapshot);
    }
  }

  // Disk space.

  /// Estimates the disk space that the next snapshot needs. The entries since the latest one count
  /// twice: their rows may add to the snapshot, and may still be in the store's memtables, which a
  /// snapshot flushes.
  public long nextSnapshotBytes() {
    return sizeOf(directory.getLatestSnapshot()) + 2 * growth.uncoveredBytes();
  }

  public long bytesAfterSnapshot() {
    return growth.uncoveredBytes();
  }

  /// The size of the snapshot that is being written, and of those that have been replaced.
  public long extraSnapshotBytes() {
    return tempFile.toFile().length() + directory.oldSnapshotBytes();
  }

  private static long sizeOf(@Nullable SingleFileSnapshotInfo snapshot) {
    return snapshot == null ? 0 : snapshot.getFile().getFileSize();
  }

  /// Waits a limited time for a snapshot in progress to finish.
  @Override
  public void close() {
    isClosed = true;
    threads.close();
  }
}
