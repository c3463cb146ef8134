// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import com.google.common.collect.ImmutableSet;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;

/// Recognizes the faults that mean that this member's own files are damaged, so that a repair can
/// help. An authentic entry or row that cannot be decoded is not damage, because every member has
/// the same one.
public final class Damage {
  /// Damage that a restart either repairs from the member's other files, or finds again.
  private static final ImmutableSet<Sentinel> CHECKED_AT_STARTUP =
      ImmutableSet.of(
          StoreError.STORE_CORRUPTED, LogError.SNAPSHOT_MALFORMED, LogError.LOG_DAMAGED);

  /// Damage for which the member is suspended, without trying a restart.
  private static final ImmutableSet<Sentinel> NEEDS_PEERS =
      ImmutableSet.of(
          LogError.SNAPSHOT_FOREIGN,
          LogError.LOG_ENTRY_ALTERED,
          ClusterError.MEMBER_LOST_DATA,
          LogError.VOTE_LOST);

  private Damage() {}

  public static boolean isDamage(Fault fault) {
    return isCheckedAtStartup(fault) || NEEDS_PEERS.contains(fault.sentinel());
  }

  static boolean isCheckedAtStartup(Fault fault) {
    return CHECKED_AT_STARTUP.contains(fault.sentinel());
  }
}
