// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.keys;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.keys.DiskBudget;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.LogMaintenance;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Acts when an erasure waits for this member's disk. It first compacts the log. If that is not
/// enough, it reports the pause.
public final class SpaceReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

  private static final int TICKS_BETWEEN_RETRIES = 10;

  private final DataDirectoryEraser eraser;
  private final LogMaintenance log;
  private volatile Optional<String> pause = Optional.empty();

  /// Present from a compaction until the log has grown enough to be worth another, or the data has
  /// shrunk. Compacting for every small gain would keep the disk busy, and hide that the work
  /// hardly advances.
  private OptionalLong snapshotBytesWhenCompacted = OptionalLong.empty();

  private int ticksUntilRetry;

  public SpaceReclaimer(DataDirectoryEraser eraser, LogMaintenance log) {
    this.eraser = eraser;
    this.log = log;
  }

  /// Call this periodically, on one thread at a time. It blocks during a compaction.
  public void tick() {
    ticksUntilRetry = Math.max(0, ticksUntilRetry - 1);
    DiskBudget budget = eraser.budget(log);
    if (snapshotBytesWhenCompacted.stream()
        .anyMatch(then -> !Range.closed(then, then * 3 / 2).contains(budget.nextSnapshotBytes()))) {
      snapshotBytesWhenCompacted = OptionalLong.empty();
    }
    if (budget.spareBytes() >= 0 || !eraser.hasPendingWork()) {
      pause = Optional.empty();
    } else if (ticksUntilRetry == 0
        && budget.fitsSnapshot()
        && snapshotBytesWhenCompacted.isEmpty()) {
      compact();
    } else {
      pause = Optional.of(budget.describeShortage());
    }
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

  /// Names this member and the missing space, while the work is paused. Never blocks.
  public Optional<String> pause() {
    return pause;
  }
}
