// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.log;

/**
 * The last entry that a state has applied.
 *
 * @param digest the running hash of all writes up to that entry
 * @param lineage tells apart histories that have an entry at the same position (ADR 0087), or 0 if
 *     the log has assigned none
 */
public record AppliedEntry(LogPosition position, long digest, long lineage) {
  /** That of an empty state. */
  public static final AppliedEntry NONE = new AppliedEntry(new LogPosition(0, 0), 0, 0);
}
