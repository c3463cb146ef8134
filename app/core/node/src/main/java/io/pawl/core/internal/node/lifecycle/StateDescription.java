// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.node.lifecycle.NodeState.Active;
import io.pawl.core.internal.node.lifecycle.NodeState.AwaitingKek;
import io.pawl.core.internal.node.lifecycle.NodeState.Empty;
import io.pawl.core.internal.node.lifecycle.NodeState.Halted;
import io.pawl.core.internal.node.lifecycle.NodeState.Joining;
import io.pawl.core.internal.node.lifecycle.NodeState.Repairing;
import io.pawl.core.internal.node.lifecycle.NodeState.Running;
import io.pawl.core.internal.node.lifecycle.NodeState.Starting;
import io.pawl.core.internal.node.lifecycle.NodeState.Suspended;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;

/// Puts the state of a [Lifecycle] into words, for the application and for the operator.
record StateDescription(NodeState state, Repairs repairs) {
  private static final String WAIT_FOR_JOIN = "Wait until it has joined, or use another member.";
  private static final String REPAIRING = "This member is restarting to repair damaged files.";

  /// Says why the node does not serve. The cases overlap, and the first that matches applies.
  Fault refusal() {
    return switch (state) {
      case AwaitingKek waiting ->
          KekError.KEK_UNAVAILABLE.fault("Waiting for the KEK. " + waiting.outage().detail());
      case Empty(String progress) ->
          notInitialized(
              progress, "If this node has had data, first check its path and its volume.");
      case Halted _ -> suspended("This node is stopping. Its log says why.");
      case Suspended _ when !repairs.allowsRejoin() ->
          suspended(
              "This member's data keeps being damaged. Replace its disk, and restart the node. Keep the old disk, which may have the only copy of some writes.");
      case Suspended(Suspension member, String progress) ->
          suspended(member.explain() + " " + progress);
      case NodeState _ when state.suspended().isPresent() ->
          suspended(state.suspended().get().explain() + " " + joinProgress());
      case Joining _ -> notInitialized("This node is creating its member.", WAIT_FOR_JOIN);
      case Active active when active.self().isJoining() ->
          notInitialized(progressOf(active.self()), WAIT_FOR_JOIN);
      case Repairing _ -> suspended(REPAIRING);
      case Starting _ when repairs.local() > 0 -> suspended(REPAIRING);
      default -> suspended("This member is restarting.");
    };
  }

  private static Fault suspended(String reason) {
    return ClusterError.MEMBER_SUSPENDED.fault(reason.strip());
  }

  /// Replaces the usual remedy, which is to create a database. On a node that has peers, that would
  /// start a second cluster.
  private static Fault notInitialized(String progress, String remedy) {
    return Faults.withRemedy(ClusterError.NOT_INITIALIZED.fault(progress), remedy);
  }

  /// Says why the cluster has not confirmed the running member, or returns an empty string.
  String joinProgress() {
    return state instanceof Running running
        ? running
            .refusal()
            .map(refusal -> describeRefusal(running.self(), refusal))
            .orElse(progressOf(running.self()))
        : "";
  }

  private static String progressOf(MemberIdentity self) {
    return self.isJoining() ? "Joining cluster %s.".formatted(self.cluster()) : "";
  }

  private static String describeRefusal(MemberIdentity self, Fault refusal) {
    return refusal.sentinel() == LogError.MEMBERS_CHANGING
        ? "Waiting for the leader to add this node. If this node receives no data, check that the members can reach its Raft address, %s. Also check the leader's log, because the leader may be stuck adding another node."
            .formatted(self.listen())
        : requireNonNull(refusal.getMessage());
  }
}
