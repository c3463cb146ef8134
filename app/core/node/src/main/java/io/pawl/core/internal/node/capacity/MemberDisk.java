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

/// Keeps a member's disk from filling up. It [measures][#headroom] the free space, and reclaims
/// some in two ways: by an [early snapshot][#tick], which shortens the log, and by [rewriting the
/// store][#compactStore] without its garbage. Thread-safe.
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

  /// Supplies the log once it has started. Call this before [#tick].
  public void attach(LogMaintenance started) {
    log = Optional.of(started);
  }

  /// Measures the disk. While a second snapshot or a second store exists, it *borrows* the room
  /// that the thresholds keep for a copy. Borrowed space counts as free, because a compaction would
  /// otherwise stop writes. The exception is a disk whose real free space is below the reserve.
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
    // Normally, the store must exceed the most that its copy can take, so that the gain is sure. A
    // member that is short of space also tries for a gain that is only likely.
    long maxBytesWithoutRewrite =
        headroom.admitsWrites()
            ? headroom.copyBytes() + MIN_GARBAGE_BYTES
            : rowBytes + rowBytes / 8;
    if (storeBytes() > maxBytesWithoutRewrite) {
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
              requireRoom(/* bytes= */ 0);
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

  /// Throws unless this many bytes fit, besides the free space that the log always needs.
  private void requireRoom(long bytes) {
    DiskSpace disk = space.get();
    long missing = bytes + disk.logBytes() - disk.free();
    if (missing > 0) {
      throw StoreError.DISK_SPACE_LOW.fault(
          "A new store does not fit beside the old one. It needs at least %s more bytes.", missing);
    }
  }
}
