// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Promise;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The node as one request to a [PeerRoute] sees it. The serving replica is fixed when the request
/// arrives, so that a read barrier and the work after it use the same one, even during a repair.
public final class RouteContext {
  private final Standby standby;
  private final RecoveryRequests recovery;
  private final Optional<Replica> serving;

  public RouteContext(Standby standby, RecoveryRequests recovery, Optional<Replica> serving) {
    this.standby = standby;
    this.recovery = recovery;
    this.serving = serving;
  }

  /// Empty while the node is in standby.
  public Optional<Replica> serving() {
    return serving;
  }

  /// Returns the replica that is [#serving], or throws why there is none.
  @CanIgnoreReturnValue
  public Replica requireServing() {
    return serving.orElseThrow(standby::refusal);
  }

  /// Asks the members that this node knows of for their status, even if it is suspended.
  public CompletableFuture<List<Report>> survey() {
    return serving
        .map(member -> member.consensus().cluster().memberStatuses())
        .orElseGet(standby::surveyWhileSuspended);
  }

  /// Returns the status of the serving or suspended member, or throws why there is none.
  MemberStatus status() {
    return serving
        .map(member -> member.consensus().cluster().self().get())
        .or(this::suspendedStatus)
        .orElseThrow(standby::refusal);
  }

  /// The status of this node's member, if it is suspended.
  public Optional<MemberStatus> suspendedStatus() {
    return standby.suspendedStatus();
  }

  /// Whether the manifest still has the running member's previous Raft address.
  boolean isMoving() {
    return standby.isMoving();
  }

  /// Fences this node's member, for the member that is recovering their cluster.
  Promise leave(ClusterId cluster, NodeName recoverer) {
    return recovery.leave(cluster, recoverer);
  }
}
