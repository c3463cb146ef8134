// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/**
 * Why a leader that is short of memory or disk space should still admit a command. As the shortage
 * grows, it refuses them in this order.
 */
public enum Priority {
  ROUTINE,
  /** Issues, renews or uses a credential, without which a client cannot even read. */
  LOGIN,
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

  public boolean bypassesFullQueue() {
    return switch (this) {
      case REVOCATION, ESSENTIAL -> true;
      case ROUTINE, LOGIN, RESTORE, PURGE, SWEEP -> false;
    };
  }
}
