// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import static java.util.stream.Collectors.joining;

import io.pawl.core.internal.node.capacity.CapacityCheck;
import io.pawl.core.internal.node.capacity.Headroom;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.monitor.ReadinessProblem.Kind;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.replica.ReplicaStatus;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.peers.MemberStatus;
import java.util.Optional;
import java.util.function.Supplier;

/// Adds what the node knows about a running member to the status of its replica.
final class StatusReporter {
  private final NodeStatus nodeStatus;
  private final MemberIdentity identity;
  private final MemberDisk disk;
  private final CapacityCheck capacity;
  private final Supplier<Lifecycle> lifecycle;

  StatusReporter(
      NodeStatus nodeStatus,
      MemberIdentity identity,
      MemberDisk disk,
      CapacityCheck capacity,
      Supplier<Lifecycle> lifecycle) {
    this.nodeStatus = nodeStatus;
    this.identity = identity;
    this.disk = disk;
    this.capacity = capacity;
    this.lifecycle = lifecycle;
  }

  MemberStatus status(ReplicaStatus replica) {
    Headroom headroom = disk.headroom();
    return nodeStatus.of(
        identity,
        replica.log(),
        replica.leader(),
        replica.revision(),
        capacity.writesRefused(headroom),
        replica.clusterVersion(),
        problem(replica).map(ReadinessProblem::message),
        headroom);
  }

  /// Returns the most important reason why this member cannot serve.
  Optional<ReadinessProblem> problem(ReplicaStatus replica) {
    return nodeStatus
        .shutdown()
        .or(() -> replica.keyProblem().map(Fault::getMessage).map(Kind.KEYS::because))
        .or(() -> replica.logProblem().map(Kind.LOG::because))
        .or(() -> removal(replica).or(() -> joining(replica)).map(Kind.MEMBERSHIP::because));
  }

  private Optional<String> removal(ReplicaStatus replica) {
    return lifecycle
        .get()
        .unconfirmedRemoval()
        .filter(_ -> replica.leader().isEmpty())
        .map(Fault::getMessage);
  }

  private Optional<String> joining(ReplicaStatus replica) {
    return replica.log().role() == MemberRole.JOINING
        ? Optional.of("Not a member yet. " + lifecycle.get().joinProgress())
        : Optional.empty();
  }

  /// Returns why the cluster has yet to confirm this member. A joining node is not ready until it
  /// knows that it was added. If it were removed before then, it would simply join again.
  Optional<ReadinessProblem> unconfirmed() {
    return lifecycle.get().state() instanceof NodeState.Active active && active.self().isJoining()
        ? Optional.of(Kind.MEMBERSHIP.because("The cluster has not confirmed this member yet."))
        : Optional.empty();
  }
}
