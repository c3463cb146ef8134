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
/// @param suspensions the times that the member could not repair itself, and had to rejoin
/// @param healthySince when the cluster first confirmed the member after its last repair, on the
///   monotonic clock
public record Repairs(int restarts, int local, int suspensions, OptionalLong healthySince) {
  static final Repairs NONE = new Repairs(0, 0, 0, OptionalLong.empty());

  private static final int MAX_RESTARTS = 3;
  private static final int MAX_LOCAL_REPAIRS = 3;
  private static final int MAX_REJOINS = 2;

  /// A restart also requires a local repair to be left, because a store that has failed may not
  /// close cleanly, and then needs one.
  boolean allowsRestart() {
    return restarts < MAX_RESTARTS && allowsLocalRepair();
  }

  boolean allowsLocalRepair() {
    return local < MAX_LOCAL_REPAIRS;
  }

  /// The count already includes the suspension that the rejoin would end.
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

  /// Notes that the member is healthy at this time, and forgets the counts once the probation is
  /// over.
  Repairs healthyAt(long nanos, Duration probation) {
    long since = healthySince.orElse(nanos);
    return nanos - since >= probation.toNanos()
        ? NONE
        : new Repairs(restarts, local, suspensions, OptionalLong.of(since));
  }
}
