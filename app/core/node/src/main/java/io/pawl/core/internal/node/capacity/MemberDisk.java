// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.capacity;

import com.google.common.collect.Streams;
import com.google.common.io.Files;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.store.RewritePacer;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.log.LogMaintenance;
import io.pawl.ports.peers.DiskSpace;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures a member's [Headroom], and gives back the space of its log and of its store's garbage.
/// Thread-safe.
public final class MemberDisk {
  private static final Logger LOG = LoggerFactory.getLogger(MemberDisk.class);

  private static final int TICKS_BETWEEN_RETRIES = 10;

  /// A smaller gain is not worth a rewrite, unless it keeps the cluster from accepting writes.
  private static final long MIN_GARBAGE_BYTES = 8 << 20;

  private static final Duration READER_POLL_INTERVAL = Duration.ofMillis(10);

  private final Supplier<DiskSpace> space;
  private final LocalStore store;
  private final Supplier<Path> storeDirectory;
  private final Consumer<Fault> onCorruption;

  /// Empty until the log has started, which needs this object for its admission control.
  private volatile Optional<LogMaintenance> log = Optional.empty();

  private int ticksUntilRetry;

  public MemberDisk(
      Supplier<DiskSpace> space,
      LocalStore store,
      Supplier<Path> storeDirectory,
      Consumer<Fault> onCorruption) {
    this.space = space;
    this.store = store;
    this.storeDirectory = storeDirectory;
    this.onCorruption = onCorruption;
  }

  public void attach(LogMaintenance started) {
    log = Optional.of(started);
  }

  /// Measures the disk. A second snapshot or a second store occupies the very room that is kept for
  /// a copy, and will give it back, so it counts as free. Otherwise, using that room would stop
  /// writes. The reserve must really be free, however.
  public Headroom headroom() {
    // Read the borrowed bytes first. In the other order, a file that is deleted between the two
    // readings would count as neither free nor borrowed.
    long borrowed = borrowedBytes();
    DiskSpace disk = space.get();
    return new Headroom(
        disk.isBelowReserve() ? disk : new DiskSpace(disk.free() + borrowed, disk.reserve()),
        log.map(LogMaintenance::nextSnapshotBytes).orElse(0L));
  }

  private long borrowedBytes() {
    return store.copiedBytes() + log.map(LogMaintenance::extraSnapshotBytes).orElse(0L);
  }

  /// The free space that a scheduled backup must leave, so that it never stops writes.
  public long backupMargin() {
    Headroom headroom = headroom();
    DiskSpace disk = headroom.disk();
    // The backup measures the real free space, which does not include the borrowed part.
    long forWrites = headroom.bytesForWrites() - borrowedBytes();
    return Math.max(disk.margin(), forWrites + disk.floor());
  }

  /// Keeps flushes small while the disk is low, and takes a snapshot early if the log would
  /// otherwise stop writes. Call this periodically, on one thread at a time. It blocks during the
  /// snapshot.
  public void tick() {
    Headroom headroom = headroom();
    store.limitFlushes(headroom.flushLimit());
    LogMaintenance running = log.orElseThrow();
    ticksUntilRetry = Math.max(0, ticksUntilRetry - 1);
    if (ticksUntilRetry > 0 || !headroom.callsForSnapshot(running.bytesAfterSnapshot())) {
      return;
    }
    LOG.info("Taking a snapshot, to keep room for writes.");
    try {
      running.takeSnapshot().join();
    } catch (Fault | CompletionException e) {
      LOG.warn(
          "Cannot take a snapshot to make room. The node will retry. {}",
          Failures.causeOf(e).toString());
      ticksUntilRetry = TICKS_BETWEEN_RETRIES;
    }
  }

  /// Rewrites the store if that is worth it, because an engine may keep the space of deleted pages
  /// for any length of time. Blocks. Compact the log first: that makes room for the new store, and
  /// the snapshot shows how large the data is.
  ///
  /// @throws Fault `DISK_SPACE_LOW` if the new store does not fit
  public void compactStore() {
    Headroom headroom = headroom();
    long rowBytes = headroom.nextSnapshotBytes();
    // A member that is short of space tries for any gain that is likely, and not only a sure one.
    long worthwhile =
        headroom.admitsWrites()
            ? headroom.copyBytes() + MIN_GARBAGE_BYTES
            : rowBytes + rowBytes / 8;
    if (storeBytes() > worthwhile) {
      requireRoom(rowBytes);
      rewrite();
    }
  }

  private long storeBytes() {
    return Streams.stream(Files.fileTraverser().breadthFirst(storeDirectory.get().toFile()))
        .mapToLong(File::length)
        .sum();
  }

  private void rewrite() {
    try {
      store.rewrite(
          new RewritePacer() {
            @Override
            public void beforeBatch() {
              requireRoom(0);
            }

            @Override
            public void awaitReaders() {
              Uninterruptibles.sleepUninterruptibly(READER_POLL_INTERVAL);
            }
          });
    } catch (Fault fault) {
      if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
        onCorruption.accept(fault);
      }
      throw fault;
    }
  }

  private void requireRoom(long bytes) {
    DiskSpace disk = space.get();
    long missing = bytes + disk.logBytes() - disk.free();
    if (missing > 0) {
      throw StoreError.DISK_SPACE_LOW.fault(
          "A new store does not fit beside the old one. It needs at least %s more bytes.", missing);
    }
  }
}
