// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import io.pawl.core.internal.replica.Replica;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// What a [PeerRoute] can use of the node that received the request.
///
/// @param serving empty while the node is in standby
public record RouteContext(Standby standby, Initializer initializer, Optional<Replica> serving) {

  /// Asks the members that this node knows of for their status, even if it is suspended.
  public CompletableFuture<List<Report>> survey() {
    return serving
        .map(member -> member.consensus().cluster().memberStatuses())
        .orElseGet(standby::surveyWhileSuspended);
  }

  Replica replica() {
    return serving.orElseThrow(standby::refusal);
  }
}
