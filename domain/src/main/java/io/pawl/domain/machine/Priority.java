// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/**
 * Determines which commands a leader still admits while a member is short of memory or disk space.
 * The constants go from lowest to highest. As the shortage grows, the leader refuses the lowest
 * priorities first.
 */
public enum Priority {
  ROUTINE,
  /** Issues, renews or uses a credential, without which a client cannot even read. */
  CREDENTIAL,
  /** Prepares or commits an operator's restore, which checks that its rows fit. */
  RESTORE,
  /** May remove a client's data for good, and stores none. */
  PURGE,
  /**
   * Removes data, or prepares for such a removal. It is proposed by a background job, or by an
   * application's transaction that puts no rows. A transaction's claim has this priority too. That
   * code runs on a member, so the leader does not limit repetitions as it does for a {@link
   * #PURGE}.
   */
  SWEEP,
  /** Withdraws access. */
  REVOCATION,
  /** Admitted during any shortage. Only a member or an operator can propose such a command. */
  ESSENTIAL;

  /** Whether a member queues such a command even if its queue of proposals is full. */
  public boolean bypassesFullQueue() {
    return switch (this) {
      case REVOCATION, ESSENTIAL -> true;
      case ROUTINE, CREDENTIAL, RESTORE, PURGE, SWEEP -> false;
    };
  }
}
