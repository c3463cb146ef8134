// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// What the routes can ask of a node without a serving replica. A node is *in standby* while no
/// member is serving: for example, while it joins, repairs its member, or is suspended. Methods do
/// not block.
public interface Standby {
  /// Whether the running member has yet to record that its Raft address has changed.
  boolean isMoving();

  /// Why the node refuses requests. Unauthenticated clients can see this error.
  Fault refusal();

  /// The status of this node's member, if it is suspended.
  Optional<MemberStatus> suspendedStatus();

  /// Asks the peers of the suspended member for their status. Fails with `ALREADY_RECOVERED` if
  /// they have moved on to a new cluster, because they would otherwise appear to be down.
  ///
  /// @throws Fault the [#refusal], if no member is suspended
  CompletableFuture<List<Report>> surveyWhileSuspended();
}
