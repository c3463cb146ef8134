// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/// Determines which commands a leader still admits while a member is short of disk space. The
/// constants go from lowest to highest. As the shortage grows, the leader refuses the lowest
/// priorities first.
public enum Priority {
  ROUTINE,
  /// Removes data, or prepares for such a removal. A transaction that puts no rows has this
  /// priority, and so does a transaction's claim.
  REMOVAL,
  /// Admitted during any shortage, and into a full queue. Only the bootstrap and the no-op have
  /// this priority.
  ESSENTIAL
}
