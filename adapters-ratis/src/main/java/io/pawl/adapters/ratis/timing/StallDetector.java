// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.timing;

import io.pawl.adapters.ratis.timing.SlownessDetector.Activity;
import io.pawl.adapters.ratis.timing.SlownessDetector.Sample;

/// Detects a leader that cannot append, without knowing the cause. A leader has *stalled* if it has
/// had a write to serve for [Timeouts#TOLERANCE], and has applied no entry, although it was waiting
/// for neither its disk, its CPU nor its followers.
///
/// An idle leader has no write to serve. An overloaded or slow one is waiting for something, which
/// is for the [SlownessDetector] to judge. That leaves a leader whose own state is at fault, so any
/// other member would do better. Even the same member may do better in a new term.
///
/// Time is measured by counting samples. Only an applied entry resets the count, so the refusals of
/// separate writes add up. Not thread-safe.
public final class StallDetector {
  private static final long TOLERANCE_SAMPLES =
      Timeouts.TOLERANCE.dividedBy(SlownessDetector.SAMPLE_INTERVAL);

  /// How long a member counts as stalled. It exceeds an election plus the tolerance, so a sole
  /// member that stalls in every term does not look healthy in between. It must end by itself,
  /// because a member that is not ready may get no write that would show its recovery.
  private static final long PROBATION_SAMPLES = 2 * TOLERANCE_SAMPLES;

  private long lastApplied;
  private long stalledSamples;
  private long probationSamplesLeft;

  /// Must be called once per [SlownessDetector#SAMPLE_INTERVAL].
  ///
  /// @param hasWrite whether a write is in progress, or has just been refused
  /// @return whether the leader must step down now
  public boolean observe(Sample now, boolean hasWrite) {
    probationSamplesLeft = Math.max(0, probationSamplesLeft - 1);
    if (!now.isLeader() || now.applied() != lastApplied) {
      lastApplied = now.applied();
      stalledSamples = 0;
    } else if (hasWrite && now.activity() == Activity.IDLE && !awaitsFollowers(now)) {
      stalledSamples++;
    }
    if (stalledSamples < TOLERANCE_SAMPLES) {
      return false;
    }
    stalledSamples = 0;
    probationSamplesLeft = PROBATION_SAMPLES;
    return true;
  }

  /// Returns whether the last entry is neither committed nor stored by a quorum of the followers.
  private static boolean awaitsFollowers(Sample now) {
    return Math.max(now.committed(), now.replicated()) < now.last();
  }

  /// Returns whether this member stalled recently.
  public boolean isOnProbation() {
    return probationSamplesLeft > 0;
  }
}
