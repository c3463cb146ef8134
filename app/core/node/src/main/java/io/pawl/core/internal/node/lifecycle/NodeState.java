// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus.Origin;
import io.pawl.ports.peers.Promise;
import java.util.List;
import java.util.Optional;

/// What a node is doing. It rests in [Empty], [Running], [AwaitingKek], [Suspended] or [Halted]. In
/// every other state, it is waiting for the result of an effect.
public sealed interface NodeState {

  /// The member whose data is here but that must not run, if there is one.
  default Optional<Suspension> suspended() {
    return Optional.empty();
  }

  /// The members that the log of the [#suspended] member lists, if there is such a member.
  default List<RaftMember> formerPeers() {
    return suspended().map(member -> member.log().members()).orElse(List.of());
  }

  /// A state with a member that may run. If there is also a suspended member, the active member is
  /// replacing it.
  sealed interface Active extends NodeState {
    MemberIdentity self();
  }

  /// There is no member, so the node looks for a cluster to join.
  ///
  /// @param progress why it has found none
  record Empty(String progress) implements NodeState {}

  /// A member is being allocated, to join a cluster with the given origin.
  record Joining(Optional<Origin> origin, Optional<Suspension> suspended) implements NodeState {}

  /// The log of a member that must not run is being read.
  record Inspecting(MemberIdentity self, boolean isCopy) implements NodeState {}

  record Starting(MemberIdentity self, Optional<Suspension> suspended) implements Active {}

  /// The member cannot start until its KEK is available again.
  record AwaitingKek(MemberIdentity self, Optional<Suspension> suspended, Fault outage)
      implements Active {}

  /// The member takes part in Raft. It serves calls unless it is still replacing another.
  ///
  /// @param refusal why the last join request was refused, if it was
  /// @param nameConflicts how often in a row the cluster has found its name in use
  record Running(
      MemberIdentity self,
      Optional<Suspension> suspended,
      Optional<Fault> refusal,
      int nameConflicts)
      implements Active {}

  /// The files of a damaged member are being read, to find out whether they can repair it.
  ///
  /// @param mayRestart whether a restart could repair the damage
  record Repairing(
      MemberIdentity self, Optional<Suspension> suspended, Fault damage, boolean mayRestart)
      implements Active {}

  /// The member must not run, so the node looks for a cluster that it can join as a new member.
  ///
  /// @param progress why the node has not joined one yet, or an empty string
  record Suspended(Suspension member, String progress) implements NodeState {
    @Override
    public Optional<Suspension> suspended() {
      return Optional.of(member);
    }
  }

  /// The first member of a recovered cluster is being built from the stopped member's data.
  ///
  /// @param before the state to return to if that fails
  record Replaying(NodeState before, Event.Recover request) implements NodeState {
    @Override
    public Optional<Suspension> suspended() {
      return before.suspended();
    }
  }

  /// The members are being asked, one at a time, to promise that they leave the old cluster.
  ///
  /// @param replayed holds the new cluster's first member, which starts if the promises suffice
  /// @param fenced this node's member in the old cluster
  /// @param unasked the members that remain after the one that is being asked
  record Fencing(
      Event.Recover request,
      Event.Replayed replayed,
      Suspension fenced,
      List<RaftMember> unasked,
      List<Promise> promises)
      implements NodeState {
    Fencing with(List<RaftMember> newUnasked, List<Promise> newPromises) {
      return new Fencing(request, replayed, fenced, newUnasked, newPromises);
    }

    @Override
    public Optional<Suspension> suspended() {
      return Optional.of(fenced);
    }
  }

  /// The node cannot continue, for example because its member was removed.
  record Halted(Fault reason) implements NodeState {}
}
