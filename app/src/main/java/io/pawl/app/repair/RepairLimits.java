// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.repair;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Counts a node's repairs, because a disk that keeps corrupting data needs an operator. The counts
 * start over once the member has stayed healthy for a while, so that unrelated incidents do not
 * accumulate. Thread-safe.
 */
public final class RepairLimits {
  private static final int MAX_LOCAL_REPAIRS = 3;
  private static final int MAX_REJOINS = 2;

  private final Duration probation;
  private final LongSupplier nanos;

  private int localRepairs;
  private int suspensions;
  private OptionalLong healthySince = OptionalLong.empty();

  /**
   * @param probation how long a member must stay healthy
   * @param nanos a monotonic clock
   */
  public RepairLimits(Duration probation, LongSupplier nanos) {
    this.probation = probation;
    this.nanos = nanos;
  }

  /** Counts a repair from the member's own files, or returns false if there have been too many. */
  public synchronized boolean tryLocalRepair() {
    healthySince = OptionalLong.empty();
    if (localRepairs == MAX_LOCAL_REPAIRS) {
      return false;
    }
    localRepairs++;
    return true;
  }

  public synchronized void onSuspended() {
    healthySince = OptionalLong.empty();
    suspensions++;
  }

  /** Call this whenever the cluster confirms the running member. */
  public synchronized void onHealthy() {
    long now = nanos.getAsLong();
    healthySince = OptionalLong.of(healthySince.orElse(now));
    if (now - healthySince.getAsLong() >= probation.toNanos()) {
      localRepairs = 0;
      suspensions = 0;
    }
  }

  /** Whether the member was damaged so often that it must stay suspended. */
  public synchronized boolean isExhausted() {
    return suspensions > MAX_REJOINS;
  }
}
