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
final class SnapshotTaker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
  private static final Duration STOPPING_MAX = Duration.ofSeconds(10);

  /** Limits the log that accumulates after a snapshot, since startup reads all of it. */
  private static final long BYTES_MAX = 256L << 20;

  private final Applier applier;
  private final SnapshotFolder folder;
  private final Path file;
  private final long entriesMax;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          new ThreadFactoryBuilder().setNameFormat("pawl-snapshot").setDaemon(true).build());

  /** Held while a snapshot is written or read. */
  private final Object using = new Object();

  /** The index of the latest snapshot. Confined to the thread that applies entries. */
  private long lastIndex;

  /** The total size of the entries applied since the latest snapshot. */
  private final AtomicLong bytes = new AtomicLong();

  private long notBefore = System.nanoTime();
  private CompletableFuture<LogPosition> running =
      CompletableFuture.failedFuture(new IllegalStateException("No snapshot has been started."));

  SnapshotTaker(RatisSettings settings, Applier applier, SnapshotFolder folder) {
    this.applier = applier;
    this.folder = folder;
    this.file = settings.folder().resolve(".pawl-snapshot.new");
    this.entriesMax = settings.snapshotEvery();
    deletePart();
  }

  /**
   * Deletes the partial snapshot left by a failure or a crash. If the disk is full, the log needs
   * the space.
   */
  private void deletePart() {
    var unused = file.toFile().delete();
  }

  /** Records that an entry of the given size was applied. */
  void applied(int length) {
    bytes.addAndGet(length);
  }

  /** Records that a snapshot covers the log up to {@code index}. */
  void written(long index) {
    lastIndex = index;
    bytes.set(0);
  }

  boolean isDueAt(long index) {
    return index - lastIndex >= entriesMax || bytes.get() >= BYTES_MAX;
  }

  /**
   * Returns the snapshot in progress, starting one if necessary. Shortly after a failure, returns
   * that failure instead.
   */
  synchronized CompletableFuture<LogPosition> take() {
    if (applier.applied().index() == 0) {
      return CompletableFuture.failedFuture(new Fault(Sentinel.SNAPSHOT_EMPTY, ""));
    }
    begin();
    return running;
  }

  /** Starts a snapshot, unless one is in progress or the last one failed recently. */
  synchronized void begin() {
    if (running.isDone() && System.nanoTime() - notBefore >= 0) {
      running = CompletableFuture.supplyAsync(this::write, thread);
      var unused = running.exceptionally(this::failed);
    }
  }

  private synchronized LogPosition failed(Throwable cause) {
    notBefore = System.nanoTime() + AFTER_FAILURE.toNanos();
    LOG.error(
        "Snapshot failed. No data was lost, but the log will keep growing until one succeeds.",
        cause);
    return new LogPosition(0, 0);
  }

  /** Writes and publishes a snapshot on the calling thread. */
  LogPosition write() {
    synchronized (using) {
      try {
        folder.makeRoom();
        LogPosition position = applier.writeSnapshot(file);
        folder.publish(file, position);
        return position;
      } catch (IOException e) {
        throw new Fault(
            Sentinel.LOG_FAILED, "Cannot write the snapshot: %s.".formatted(e.getMessage()), e);
      } finally {
        deletePart();
      }
    }
  }

  /** Replaces the state with a snapshot, after waiting for any snapshot in progress. */
  void read(Path snapshot) {
    synchronized (using) {
      applier.readSnapshot(snapshot);
    }
  }

  /** Waits a limited time for a snapshot in progress to finish. */
  @Override
  public void close() {
    var unused = MoreExecutors.shutdownAndAwaitTermination(thread, STOPPING_MAX);
  }
}
