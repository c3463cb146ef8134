// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Detects a disk that has stopped completing writes. It counts polls instead of measuring time, so
 * that a pause of the whole process is not mistaken for a stall.
 */
final class DiskMonitor {
  private final BooleanSupplier isWriting;
  private final LongSupplier progress;
  private final long maxPolls;

  private long lastProgress;
  private final AtomicLong pollsWithoutProgress = new AtomicLong();

  /**
   * @param isWriting whether a write is waiting for the disk. Must not block
   * @param progress changes whenever a write completes. Must not block
   * @param maxPolls how many polls in a row must find a write waiting, and no progress
   */
  DiskMonitor(BooleanSupplier isWriting, LongSupplier progress, long maxPolls) {
    this.isWriting = isWriting;
    this.progress = progress;
    this.maxPolls = maxPolls;
  }

  /** Must be called periodically, by one thread. */
  void poll() {
    long current = progress.getAsLong();
    boolean isStuck = current == lastProgress && isWriting.getAsBoolean();
    lastProgress = current;
    pollsWithoutProgress.updateAndGet(polls -> isStuck ? polls + 1 : 0);
  }

  boolean isStalled() {
    return pollsWithoutProgress.get() >= maxPolls;
  }
}
