// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedRunnable;
import org.jspecify.annotations.Nullable;

/// Tracks how far a running log is synced. After a crash, damage in synced entries means data loss,
/// while damage after them is only a torn write. The [SyncMark] tells the two apart: it is the
/// index of the last synced entry, in a file of its own.
///
/// Ratis truncates the log asynchronously, and counts the old entries as synced until it has done
/// so. While a truncation is queued, the last index that it keeps is therefore a *limit*, both for
/// the mark and for [commits][#commitLimit].
///
/// The mark is written after each sync of the log and before the entries are acknowledged, so it is
/// exact after a process crash. It is itself synced in the background, which spares every commit a
/// second fsync, and so may lag after a power failure.
///
/// Thread-safe. Ratis' log worker reports syncs and finished truncations, while the threads that
/// handle the leader's requests report queued truncations and snapshots. No sync holds the lock.
public final class SyncMarkWriter implements Closeable {
  private static final Duration SYNC_DELAY = Duration.ofMillis(100);

  private final SyncMark markFile;
  private final Consumer<IOException> onFailure;

  private final ThreadOwner threads = new ThreadOwner();
  private final Executor thread = threads.pool(ThreadRole.SYNC_MARK, 1);

  /// Null until the log starts. It is not a channel, which would close if Ratis interrupted a
  /// thread that was writing. Only [#sync] uses the file's channel, on a thread that is not
  /// interrupted until [#close] has closed the file.
  private volatile @Nullable RandomAccessFile file;

  @GuardedBy("this")
  private long mark;

  /// The sync that has yet to start, if the mark has changed since the last one.
  @GuardedBy("this")
  private @Nullable Future<?> nextSync;

  /// For each queued truncation, the last index that it keeps.
  @GuardedBy("this")
  private final List<Long> limits = new ArrayList<>();

  /// The lowest of the [#limits] when the mark was last written.
  private volatile long commitLimit = Long.MAX_VALUE;

  /// @param onFailure receives the failures of a background sync, and of [#beforeTruncation]
  public SyncMarkWriter(SyncMark markFile, Consumer<IOException> onFailure) {
    this.markFile = markFile;
    this.onFailure = onFailure;
  }

  /// Opens the mark's file. Must be called before the log starts.
  public synchronized void open() throws IOException {
    mark = markFile.read().orElse(RaftLog.INVALID_LOG_INDEX);
    file = new RandomAccessFile(markFile.file().toFile(), "rw");
    // Starts the sync thread early, because the process may run out of threads later.
    scheduleSync();
  }

  /// Advances the mark. Call this once the log is synced, and before it acknowledges the entries.
  public void afterSync(long index) throws IOException {
    updateLimitAndMark(index);
  }

  /// Durably lowers the mark, when the removal of the entries from `index` on is queued. The mark
  /// stays limited until [#afterTruncation], because writes that were queued earlier would raise it
  /// again.
  public void beforeTruncation(long index) {
    runOrReport(() -> {
      addLimit(index - 1);
      file().getFD().sync();
    });
  }

  /// Removes a truncation's limit, once the entries from `index` on are gone.
  public synchronized void afterTruncation(long index) {
    limits.remove(Long.valueOf(index - 1));
  }

  /// Records a snapshot from the leader, which replaces the log.
  public synchronized void onSnapshotReceived(long index) throws IOException {
    updateLimitAndMark(Math.max(mark, index));
  }

  /// Returns the last index that may be committed. Without this limit, Ratis would treat the
  /// replacements of truncated entries as already synced. The first sync after the truncation lifts
  /// the limit. Never blocks.
  public long commitLimit() {
    return commitLimit;
  }

  private synchronized void addLimit(long index) throws IOException {
    limits.add(index);
    updateLimitAndMark(mark);
  }

  /// Sets the commit limit to the lowest of the limits, and writes a mark that does not exceed it.
  private synchronized void updateLimitAndMark(long index) throws IOException {
    commitLimit = limits.stream().reduce(Long.MAX_VALUE, Math::min);
    mark = Math.min(index, commitLimit);
    file().seek(0);
    file().write(SyncMark.encode(mark).toArray());
    scheduleSync();
  }

  /// Schedules a sync of the mark, unless one is already waiting to start and will cover this write
  /// too. An idle log therefore has no timer.
  private synchronized void scheduleSync() {
    if (nextSync == null) {
      nextSync = threads.after(SYNC_DELAY).thenRunAsync(() -> runOrReport(this::sync), thread);
    }
  }

  private void sync() throws IOException {
    synchronized (this) {
      nextSync = null;
    }
    try {
      // Skipping the metadata avoids a commit of the file system's journal.
      file().getChannel().force(/* metaData= */ false);
    } catch (ClosedChannelException _) {
      // The writer was closed meanwhile, which has synced the file.
    }
  }

  private synchronized void cancelNextSync() {
    if (nextSync != null) {
      nextSync.cancel(/* mayInterruptIfRunning= */ false);
    }
  }

  private RandomAccessFile file() {
    return requireNonNull(file);
  }

  private void runOrReport(CheckedRunnable<IOException> action) {
    try {
      action.run();
    } catch (IOException e) {
      onFailure.accept(e);
    }
  }

  @Override
  public void close() throws IOException {
    cancelNextSync();
    try (threads;
        RandomAccessFile opened = file) {
      if (opened != null) {
        opened.getFD().sync();
      }
    }
  }
}
