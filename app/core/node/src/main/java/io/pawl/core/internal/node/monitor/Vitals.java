// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import java.util.List;
import java.util.Optional;

/**
 * What a node tells its application about itself.
 *
 * @param problems why it is not ready
 * @param usage empty unless it has a usable copy of the rows
 */
public record Vitals(
    List<ReadinessProblem> problems,
    Optional<String> writesRefused,
    boolean isLeader,
    Optional<RowUsage> usage) {
  /** The vitals of a node on which no member serves. */
  public static Vitals notServing(ReadinessProblem reason) {
    return new Vitals(List.of(reason), Optional.empty(), /* isLeader= */ false, Optional.empty());
  }

  /** Replaces the problems with one that supersedes them. */
  public Vitals withProblem(ReadinessProblem problem) {
    return new Vitals(List.of(problem), writesRefused, isLeader, usage);
  }
}
