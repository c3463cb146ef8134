// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import com.google.common.collect.ImmutableSet;
import io.pawl.domain.visibility.Internal;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An action that helps in some situation. The core only says which. The Java API and the {@code
 * pawl} command each have a {@link Wording} that names their own method, command or option for it.
 */
@Internal
public enum Advice {
  // Actions that follow the remedies of these errors.
  LIST_KEYS(CoreError.KEY_UNKNOWN, CoreError.KEY_IN_USE),
  ROTATE_KEY(CoreError.KEY_ACTIVE),
  RETIRE_KEYS(CoreError.KEY_RING_FULL),
  REWRAP(CoreError.KEY_RING_CHANGED),
  UPGRADE(CoreError.UPGRADE_REQUIRED, ClusterError.UPGRADE_BLOCKED),
  UPGRADE_AND_COMPACT(CoreError.CLUSTER_TOO_OLD),
  LIST_MEMBERS(
      CoreError.NOT_BOOTSTRAPPED,
      LogError.NO_LEADER,
      LogError.LOG_NOT_PURGED,
      LogError.MEMBERS_CHANGING,
      LogError.MEMBER_REMOVED,
      LogError.SNAPSHOT_EMPTY,
      ClusterError.MEMBER_SUSPENDED,
      ClusterError.REMOVAL_UNCONFIRMED,
      ClusterError.KEY_IN_LOG),
  RECOVER(LogError.VOTE_LOST, ClusterError.RECOVERY_UNSAFE),
  SALVAGE(LogError.LOG_DAMAGED),
  CREATE_DATABASE(ClusterError.NOT_INITIALIZED),
  START_EMPTY(ClusterError.ALREADY_INITIALIZED),
  SELECT_ENGINE(StoreError.STORE_UNSUPPORTED),
  FREE_DISK_SPACE(StoreError.DISK_SPACE_LOW),
  FREE_MEMORY(StoreError.ROW_LIMIT_REACHED),
  CONFIGURE_KEK(KekError.KEK_REQUIRED),
  GENERATE_KEK(KekError.KEK_MALFORMED),
  CONFIGURE_BOTH_KEKS(KekError.KEK_MISMATCH, KekError.KEKS_SWAPPED),
  CONFIGURE_TLS(RequestError.TLS_REQUIRED),
  CHECK_PERMISSIONS(RequestError.NOT_PERMITTED),

  // Actions for situations that are more specific than a sentinel.
  RESTORE_WITHOUT_NEW_KEYS,
  RESTORE_AROUND_DAMAGE,
  INITIALIZE_WITHOUT_PEERS,
  INITIALIZE_PEERS,
  LIST_PEERS,
  RESTORE_LOST_DATABASE,
  START_EVERY_PEER,
  CHECK_PEERS,
  CONSIDER_RECOVERY,
  RESUME_ALONE,
  RECOVER_AGAIN,
  RESTORE_OR_SALVAGE,
  CONFIGURE_PEERS,
  MOVE_OR_FORK,
  READ_OR_REMOVE,
  ONLY_READ,
  ADVERTISE_REACHABLE_ADDRESSES,
  SEPARATE_MEMBERS_CA,
  SEPARATE_PUBLIC_CA,
  CHECK_MEMBERS_CA;

  private final ImmutableSet<Sentinel> errors;

  Advice(Sentinel... errors) {
    this.errors = ImmutableSet.copyOf(errors);
  }

  /** The action that helps whenever this error occurs, if there is one. */
  public static Optional<Advice> forError(Sentinel error) {
    return Stream.of(values()).filter(advice -> advice.errors.contains(error)).findFirst();
  }

  /** Returns a copy of a fault that also recommends this action. */
  public Fault attachTo(Fault fault) {
    return fault.copy(fault.detail(), fault.remedy(), this);
  }
}
