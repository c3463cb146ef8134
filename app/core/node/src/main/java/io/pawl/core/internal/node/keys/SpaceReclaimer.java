// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.keys;

import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.keys.DiskBudget;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.LogMaintenance;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Frees disk space for the erasure of old keys. An erasure copies the store, so it pauses while
/// this member's disk has no room for the copy. This class then compacts the log. If that does not
/// free enough, it reports the shortage to the operator.
public final class SpaceReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

  private static final int TICKS_BETWEEN_RETRIES = 10;

  private final DataDirectoryEraser eraser;
  private final LogMaintenance log;
  private volatile Optional<String> pauseReason = Optional.empty();

  /// The estimated size of the next snapshot just after the latest compaction. Present for as long
  /// as another compaction would gain too little.
  private OptionalLong snapshotBytesWhenCompacted = OptionalLong.empty();

  /// Counts down after a failed compaction.
  private int ticksUntilRetry;

  public SpaceReclaimer(DataDirectoryEraser eraser, LogMaintenance log) {
    this.eraser = eraser;
    this.log = log;
  }

  /// Call this periodically, on one thread at a time. It blocks during a compaction.
  public void tick() {
    ticksUntilRetry = Math.max(0, ticksUntilRetry - 1);
    DiskBudget budget = eraser.budget(log);
    if (snapshotBytesWhenCompacted.isPresent()
        && isWorthCompacting(snapshotBytesWhenCompacted.getAsLong(), budget.nextSnapshotBytes())) {
      snapshotBytesWhenCompacted = OptionalLong.empty();
    }
    if (budget.spareBytes() >= 0 || !eraser.hasPendingWork()) {
      pauseReason = Optional.empty();
    } else if (mayCompact(budget)) {
      compact();
    } else {
      pauseReason = Optional.of(budget.describeShortage());
    }
  }

  private boolean mayCompact(DiskBudget budget) {
    return ticksUntilRetry == 0 && budget.fitsSnapshot() && snapshotBytesWhenCompacted.isEmpty();
  }

  /// Another compaction is worthwhile once the data has shrunk, or the log has added half to the
  /// estimate. Compacting for every small gain would keep the disk busy, and hide that the erasure
  /// hardly advances.
  private static boolean isWorthCompacting(long bytesWhenCompacted, long bytesNow) {
    return bytesNow < bytesWhenCompacted || bytesNow > bytesWhenCompacted + bytesWhenCompacted / 2;
  }

  private void compact() {
    LOG.info("Compacting the log, to make room for the work on old keys.");
    try {
      log.compact();
      snapshotBytesWhenCompacted = OptionalLong.of(eraser.budget(log).nextSnapshotBytes());
    } catch (Fault | CompletionException e) {
      LOG.warn(
          "Cannot compact the log to make room. The node will retry. {}",
          Failures.causeOf(e).toString());
      ticksUntilRetry = TICKS_BETWEEN_RETRIES;
    }
  }

  /// Returns why the erasure is paused, if it is: which member lacks how much space. Never blocks.
  public Optional<String> pauseReason() {
    return pauseReason;
  }
}
