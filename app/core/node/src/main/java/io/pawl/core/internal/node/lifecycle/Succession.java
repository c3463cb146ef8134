// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import java.util.Optional;
import org.slf4j.event.Level;

/// Stops a member whose cluster has been superseded (ADR 0115).
///
/// A cluster's *successor* is one that was recovered from its data, or restored from one of its
/// backups. A successor elsewhere may be a drill, and changes nothing. One that runs in place of a
/// member *supersedes* the cluster, because clients would now reach both.
public final class Succession {
  private Succession() {}

  /// Returns the event that stops a running member, if a survey shows that it is superseded.
  public static Optional<Event> detect(NodeState.Running running, Survey survey) {
    // A node that is still joining has no data to keep, and abandons its join instead.
    return running.self().isJoining() ? Optional.empty() : find(survey).map(Event.Superseded::new);
  }

  /// Tells the operator of a superseded member which cluster is running now, if either is.
  public static Optional<String> describe(Survey survey) {
    Optional<MemberStatus> successor = find(survey);
    if (successor.isPresent()) {
      return Optional.of(
          "%s runs the successor, database %s."
              .formatted(successor.get().member().node(), successor.get().cluster().database()));
    }
    return survey.reachable().anyMatch(it -> it.leader().isPresent())
        ? Optional.of(
            "The old cluster has a leader. If the successor is stopped for good, remove this member, start this node with an empty data directory, and keep the old one.")
        : Optional.empty();
  }

  /// Returns a peer that runs the cluster's successor, with the name and the address of a member.
  static Optional<MemberStatus> find(Survey survey) {
    return survey.others().stream()
        .filter(peer -> runsSuccessor(peer, survey.self().cluster()))
        .filter(
            peer -> survey.members().stream().anyMatch(member -> isSameNode(member, peer.member())))
        .findFirst();
  }

  /// A restore or a forced recovery derives a new database ID from the old one. A lossless recovery
  /// keeps the database ID, so only the peer's origin shows which cluster it was recovered from.
  private static boolean runsSuccessor(MemberStatus peer, ClusterId cluster) {
    boolean hasDerivedId = peer.cluster().database().succeeds(cluster.database());
    // Compare the ids as text, because parsing the one that a peer has sent could throw.
    boolean isRecovered =
        peer.origin().filter(origin -> origin.cluster().equals(cluster.toString())).isPresent();
    return !peer.isSuspended() && (hasDerivedId || isRecovered);
  }

  private static boolean isSameNode(RaftMember one, RaftMember other) {
    return one.node().equals(other.node()) && one.httpAddress().equals(other.httpAddress());
  }

  /// Fences the member, so that it does not resume after a restart while the successor is down.
  static Transition stop(NodeState.Running running, MemberStatus successor) {
    MemberIdentity member = running.self().fencedBy(MemberIdentity.Fence.SUPERSEDED);
    String message =
        "Leaving cluster %s, because %s now runs its successor, cluster %s."
            .formatted(member.cluster(), successor.member().node(), successor.cluster());
    return Transition.to(
        new NodeState.Inspecting(member, /* isCopy= */ false),
        new Effect.Log(Level.ERROR, message),
        new Effect.Stop(),
        new Effect.WriteManifest(member),
        new Effect.Inspect(member));
  }
}
