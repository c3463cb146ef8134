// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import java.time.Duration;
import java.util.OptionalLong;

/// Counts a node's repairs, because a disk that keeps failing or corrupting data needs an operator.
/// The counts start over once the member has stayed healthy for a while, so that unrelated
/// incidents do not accumulate.
///
/// @param restarts the restarts after an I/O error
/// @param local the repairs from the member's own files
/// @param healthySince a reading of the monotonic clock; empty until the cluster confirms the
///   member
public record Repairs(int restarts, int local, int suspensions, OptionalLong healthySince) {
  static final Repairs NONE = new Repairs(0, 0, 0, OptionalLong.empty());

  private static final int MAX_RESTARTS = 3;
  private static final int MAX_LOCAL_REPAIRS = 3;
  private static final int MAX_REJOINS = 2;

  /// A store that has failed may not close cleanly, and its restart then needs a repair too.
  boolean allowsRestart() {
    return restarts < MAX_RESTARTS && allowsLocalRepair();
  }

  boolean allowsLocalRepair() {
    return local < MAX_LOCAL_REPAIRS;
  }

  boolean allowsRejoin() {
    return suspensions <= MAX_REJOINS;
  }

  Repairs plusRestart() {
    return new Repairs(restarts + 1, local, suspensions, OptionalLong.empty());
  }

  Repairs plusLocalRepair() {
    return new Repairs(restarts, local + 1, suspensions, OptionalLong.empty());
  }

  Repairs plusSuspension() {
    return new Repairs(restarts, local, suspensions + 1, OptionalLong.empty());
  }

  Repairs healthyAt(long nanos, Duration probation) {
    long since = healthySince.orElse(nanos);
    return nanos - since >= probation.toNanos()
        ? NONE
        : new Repairs(restarts, local, suspensions, OptionalLong.of(since));
  }
}
