// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/// The last entry that a state has applied.
///
/// @param digest the [running hash][StateDigest] of all writes up to that entry
/// @param lineage tells apart two forks of a log that have different entries at the same position
///   (ADR 0087). A fork can only begin while a member leads a cluster of one, so such a leader
///   draws a random lineage, which later entries inherit. It is 0 if the log has assigned none
public record AppliedEntry(LogPosition position, long digest, long lineage) {
  /// The value for a state that has applied no entry.
  public static final AppliedEntry NONE = new AppliedEntry(new LogPosition(0, 0));

  /// Describes a state that keeps no digest, and whose log assigns no lineage.
  public AppliedEntry(LogPosition position) {
    this(position, 0, 0);
  }
}
