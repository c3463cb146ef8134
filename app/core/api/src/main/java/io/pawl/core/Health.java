// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.domain.fault.Fault;
import java.util.List;
import java.util.Optional;

/// Whether a node can serve, and why not. The messages are for people, and their wording may
/// change.
///
/// @param problems why the node cannot serve at the moment. Empty if it is ready
/// @param warnings what an operator should attend to, whether or not the node is ready
/// @param writesRefused present while the cluster refuses to put rows, because a member is short of
///   disk space. The node stays ready, so that rows can be read and removed
/// @param haltCause present once the node has stopped for good by itself. Only a restart can help
///   then, whereas the node keeps trying to overcome any other problem
public record Health(
    List<String> problems,
    List<Warning> warnings,
    Optional<String> writesRefused,
    Optional<Fault> haltCause) {
  /// Copies the lists.
  public Health {
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  /// Whether a quorum has recently confirmed that the node can serve.
  public boolean isReady() {
    return problems.isEmpty();
  }
}
