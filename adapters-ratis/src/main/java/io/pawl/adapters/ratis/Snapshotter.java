// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.pawl.domain.LogPosition;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.Applier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes snapshots in the background, one at a time, while entries continue to be applied. A
 * snapshot is due after a configured number of entries, or sooner if the entries are large.
 */
final class Snapshotter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Snapshotter.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  /** Limits the log that accumulates after a snapshot, since startup reads all of it. */
  private static final long MAX_LOG_BYTES = 256L << 20;

  private final Applier applier;
  private final SnapshotDirectory directory;
  private final Path tempFile;
  private final long maxEntries;
  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(
          new ThreadFactoryBuilder().setNameFormat("pawl-snapshot").setDaemon(true).build());

  /** Held while a snapshot is written or read. */
  private final Object snapshotLock = new Object();

  /** The index of the latest snapshot. Confined to the thread that applies entries. */
  private long lastIndex;

  /** The total size of the entries applied since the latest snapshot. */
  private final AtomicLong logBytes = new AtomicLong();

  private long notBefore = System.nanoTime();
  private CompletableFuture<LogPosition> running =
      CompletableFuture.failedFuture(new IllegalStateException("No snapshot has been started."));

  Snapshotter(RatisSettings settings, Applier applier, SnapshotDirectory directory) {
    this.applier = applier;
    this.directory = directory;
    this.tempFile = settings.directory().resolve(".pawl-snapshot.new");
    this.maxEntries = settings.snapshotEvery();
    deleteTempFile();
  }

  /**
   * Deletes the partial snapshot left by a failure or a crash. If the disk is full, the log needs
   * the space.
   */
  private void deleteTempFile() {
    var unused = tempFile.toFile().delete();
  }

  /** Records that an entry of the given size was applied. */
  void onEntryApplied(int length) {
    logBytes.addAndGet(length);
  }

  /** Records that a snapshot covers the log up to {@code index}. */
  void onSnapshot(long index) {
    lastIndex = index;
    logBytes.set(0);
  }

  boolean isDueAt(long index) {
    return index - lastIndex >= maxEntries || logBytes.get() >= MAX_LOG_BYTES;
  }

  /**
   * Returns the snapshot in progress, starting one if necessary. Shortly after a failure, returns
   * that failure instead.
   */
  synchronized CompletableFuture<LogPosition> take() {
    if (applier.applied().index() == 0) {
      return CompletableFuture.failedFuture(new Fault(Sentinel.SNAPSHOT_EMPTY, ""));
    }
    startIfIdle();
    return running;
  }

  /** Starts a snapshot, unless one is in progress or the last one failed recently. */
  synchronized void startIfIdle() {
    if (running.isDone() && System.nanoTime() - notBefore >= 0) {
      running = CompletableFuture.supplyAsync(this::write, executor);
      var unused = running.exceptionally(this::onFailure);
    }
  }

  private synchronized LogPosition onFailure(Throwable cause) {
    notBefore = System.nanoTime() + RETRY_DELAY.toNanos();
    LOG.error(
        "Snapshot failed. No data was lost, but the log will keep growing until one succeeds.",
        cause);
    return new LogPosition(0, 0);
  }

  /** Writes and publishes a snapshot on the calling thread. */
  LogPosition write() {
    synchronized (snapshotLock) {
      try {
        directory.deleteOldSnapshots();
        LogPosition position = applier.writeSnapshot(tempFile);
        directory.publish(tempFile, position);
        return position;
      } catch (IOException e) {
        throw new Fault(
            Sentinel.LOG_FAILED, "Cannot write the snapshot: %s.".formatted(e.getMessage()), e);
      } finally {
        deleteTempFile();
      }
    }
  }

  /** Replaces the state with a snapshot, after waiting for any snapshot in progress. */
  void read(Path snapshot) {
    synchronized (snapshotLock) {
      SnapshotDirectory.install(snapshot, applier);
    }
  }

  /** Waits a limited time for a snapshot in progress to finish. */
  @Override
  public void close() {
    var unused = MoreExecutors.shutdownAndAwaitTermination(executor, SHUTDOWN_TIMEOUT);
  }
}
