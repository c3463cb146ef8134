// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

/** The part that a member plays in its cluster. A suspended one takes no part in Raft. */
public enum MemberRole {
  LEADER,
  FOLLOWER,
  CANDIDATE,
  /** Not a member yet. */
  JOINING,
  /** Suspended: its log is intact, but is a copy or has lost its vote. */
  COPIED,
  /** Suspended: its data is damaged. */
  DAMAGED,
  /** Suspended: it was copied or damaged, and then restarted while it was being replaced. */
  REJOINING
}
