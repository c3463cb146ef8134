// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// What a node can report while no member is serving. Its methods do not block.
public interface Standby {
  /// A member that is not running, as found in the data directory.
  interface StoredMember {
    MemberStatus status();

    /// Asks the other members for their status. Fails with `ALREADY_RECOVERED` if they have moved
    /// on to a new cluster, because they would otherwise appear to be down.
    CompletableFuture<List<Report>> survey();
  }

  /// Whether the running member has yet to record that its Raft address has changed.
  boolean isMoving();

  /// Why the node refuses requests. Unauthenticated clients can see this error.
  Fault refusal();

  Optional<StoredMember> storedMember();
}
