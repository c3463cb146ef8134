// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

/// A member's role in its cluster. In the last four roles, the member is *suspended*: it keeps its
/// data and reports its status, but takes no part in Raft.
public enum MemberRole {
  LEADER,
  FOLLOWER,
  CANDIDATE,
  /// Not a member yet.
  JOINING,
  /// Suspended: its log is intact, but its data directory is a copy, or it has lost its Raft vote.
  COPIED,
  /// Suspended: its data is damaged.
  DAMAGED,
  /// Suspended: it was copied or damaged, and then restarted while it was being replaced.
  REJOINING,
  /// Suspended: its log is intact, but it has promised a recovering node never to take part in the
  /// old cluster again.
  FENCED;

  /// Whether the member's log can be relied on to contain every entry that it acknowledged.
  public boolean hasCompleteLog() {
    return this != DAMAGED && this != REJOINING;
  }
}
