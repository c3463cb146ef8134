// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// What a node tells its application about itself.
///
/// @param problems why it is not ready
/// @param writesRefused why the cluster refuses writes, while a member is short of disk space
/// @param rows the number of rows in all tables. Empty unless it has a usable copy of them
/// @param ring likewise empty unless it has a usable copy of the database
public record Vitals(
    List<ReadinessProblem> problems,
    Optional<String> writesRefused,
    boolean isLeader,
    OptionalLong rows,
    Optional<RingSummary> ring) {
  /// The vitals of a node on which no member serves.
  public static Vitals notServing(ReadinessProblem reason) {
    return new Vitals(
        List.of(reason),
        Optional.empty(),
        /* isLeader= */ false,
        OptionalLong.empty(),
        Optional.empty());
  }

  /// Replaces the problems with one that supersedes them.
  public Vitals withProblem(ReadinessProblem problem) {
    return new Vitals(List.of(problem), writesRefused, isLeader, rows, ring);
  }
}
