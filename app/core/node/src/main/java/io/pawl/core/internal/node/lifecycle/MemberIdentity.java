// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus.Origin;
import java.util.List;
import java.util.Optional;

/// The member that is stored in a data directory. This is all that the lifecycle keeps across a
/// restart.
///
/// @param bootstrapper whether it was written as the first member of a new cluster, by a creation,
///   a restore or a recovery. Cleared once it is accepted
/// @param accepted whether the cluster has accepted it as a member
/// @param listen the Raft address that the other members know it by
/// @param fingerprint distinguishes the directory from its copies
/// @param origin present if its cluster was recovered from another one without losing a write
/// @param predecessor the suspended member that it replaces, until it has been accepted
/// @param fence present once it has promised never to run again
public record MemberIdentity(
    String id,
    String cluster,
    boolean bootstrapper,
    boolean accepted,
    String listen,
    String fingerprint,
    Optional<Origin> origin,
    Optional<MemberIdentity> predecessor,
    Optional<Fence> fence) {

  /// A member's promise to leave its cluster.
  ///
  /// @param recoverers the name of every node that has received the promise
  /// @param completeLog whether the log had every entry that the member had acknowledged
  public record Fence(List<String> recoverers, boolean completeLog) {
    /// The fence of a member that was rolled back. It names no recoverer, because the member fences
    /// itself.
    static final Fence LOST_DATA = new Fence(List.of(), /* completeLog= */ false);

    /// The fence of a member that has found its cluster's [successor][Succession].
    static final Fence SUPERSEDED = new Fence(List.of(), /* completeLog= */ true);
  }

  /// Validates the id, which names a directory, to prevent path traversal.
  public MemberIdentity {
    checkArgument(isValidId(id), "Invalid member id '%s'.", id);
    cluster = ClusterId.parse(cluster).toString(); // Peers compare the text, including its case.
  }

  /// Returns a member that no cluster has accepted yet.
  public static MemberIdentity of(
      String id, ClusterId cluster, boolean bootstrapper, String listen, String fingerprint) {
    return new MemberIdentity(
        id,
        cluster.toString(),
        bootstrapper,
        /* accepted= */ false,
        listen,
        fingerprint,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public static boolean isValidId(String id) {
    return id.matches("[^/]+-\\p{XDigit}{8}");
  }

  public ClusterId clusterId() {
    return ClusterId.parse(cluster);
  }

  /// Returns the member whose data counts in a recovery. While this member is replacing another,
  /// that is the predecessor, because this member may have no data yet.
  public MemberIdentity original() {
    return predecessor.orElse(this);
  }

  /// Whether this member may start a cluster by itself, if its log has none yet. Any other member
  /// with such a log waits for a leader to add it.
  ///
  /// The manifest is not authenticated, so its claim is checked against the cluster id and the
  /// store. A store that has keys but no position is neither new nor restored: it is damaged, and
  /// belongs to an existing cluster.
  public boolean mayBootstrap(State stored) {
    return bootstrapper
        && clusterId().isInitializedBy(RaftMember.nodeOf(id))
        && (KeyRing.storedIn(stored).isEmpty() || stored.applied().index() > 0);
  }

  /// Whether this member is waiting to be added to an existing cluster.
  public boolean isJoining() {
    return !accepted && !bootstrapper;
  }

  MemberIdentity withOrigin(Optional<Origin> newOrigin) {
    return new MemberIdentity(
        id, cluster, bootstrapper, accepted, listen, fingerprint, newOrigin, predecessor, fence);
  }

  MemberIdentity succeeding(Optional<MemberIdentity> previous) {
    return new MemberIdentity(
        id, cluster, bootstrapper, accepted, listen, fingerprint, origin, previous, fence);
  }

  MemberIdentity fencedBy(Fence promise) {
    Optional<Fence> newFence = Optional.of(promise);
    return new MemberIdentity(
        id, cluster, bootstrapper, accepted, listen, fingerprint, origin, predecessor, newFence);
  }

  public MemberIdentity acceptedAt(String address) {
    return new MemberIdentity(
        id, cluster, false, true, address, fingerprint, origin, Optional.empty(), fence);
  }
}
