// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/**
 * Why a leader should still admit a command while a member is short of memory or disk space. As the
 * shortage grows, the leader refuses commands in this order.
 *
 * @see Prioritized
 */
public enum Priority {
  ROUTINE,
  /** Issues, renews or uses a credential, without which a client cannot even read. */
  CREDENTIAL,
  /** Prepares or commits an operator's restore, which checks that its rows fit. */
  RESTORE,
  /** May remove a client's data for good, and stores none. */
  PURGE,
  /** Only removes data. A member's own code proposes it, so no client can repeat it at will. */
  SWEEP,
  /** Withdraws access. */
  REVOCATION,
  /** Only a member or an operator can propose it, and it must always be possible. */
  ESSENTIAL;

  /** Whether a member queues such a command even if its queue of proposals is full. */
  public boolean bypassesFullQueue() {
    return switch (this) {
      case REVOCATION, ESSENTIAL -> true;
      case ROUTINE, CREDENTIAL, RESTORE, PURGE, SWEEP -> false;
    };
  }
}
