// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.membership;

import com.google.common.base.Throwables;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.member.RunningMember;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.RaftMember;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Asks the leader to add this node's running member to its cluster. A member keeps sending the
/// same request after it has joined, to learn whether it has been removed. Methods block.
final class JoinClient {
  /// The refusals that tell an operator the most. Once a node has given one, the refusals of the
  /// nodes that are asked later do not replace it.
  private static final Set<Sentinel> MOST_INFORMATIVE =
      Set.of(
          LogError.STATE_MISMATCH, LogError.MEMBER_DATA_MISSING, ClusterError.REMOVAL_UNCONFIRMED);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final PeerClient peers;

  JoinClient(NodeSettings settings, DataDirectory directory, PeerClient peers) {
    this.settings = settings;
    this.directory = directory;
    this.peers = peers;
  }

  /// Asks the leader to add this node, or to confirm that it is a member. Any member can forward
  /// the request, so this tries one address after another, until a node accepts it or gives a
  /// refusal that every other node would repeat.
  ///
  /// @param formerPeers the members that were known to the suspended member that this one replaces
  /// @return the index of the last log entry that the member has acknowledged
  /// @throws Fault if the cluster does not confirm the member, as while a join is still in progress
  long requestJoin(RunningMember local, MemberIdentity identity, List<RaftMember> formerPeers) {
    MemberApi.JoinRequest request = requestOf(local.self(), identity);
    List<String> predecessors = predecessorsOf(identity);
    Set<String> addresses = contacts(local, formerPeers);
    Fault toReport = LogError.NO_LEADER.fault("No leader is reachable through %s.", addresses);
    for (String address : reachableFirst(addresses)) {
      try {
        return peers.join(address, request, predecessors).join().acknowledged();
      } catch (CompletionException e) {
        if (!(Throwables.getRootCause(e) instanceof Fault refusal)) {
          continue; // The node is unreachable.
        }
        if (refusal.sentinel() == LogError.MEMBER_REMOVED && !isRemovalConfirmed(local, request)) {
          toReport = unconfirmedRemoval(address);
        } else if (isSpecificToNode(refusal.sentinel())) {
          toReport = moreInformative(toReport, refusal, address);
        } else {
          throw refusal;
        }
      }
    }
    throw toReport;
  }

  private static MemberApi.JoinRequest requestOf(RaftMember self, MemberIdentity identity) {
    return new MemberApi.JoinRequest(
        identity.cluster(),
        self.id(),
        self.httpAddress(),
        self.address(),
        identity.accepted(),
        ClusterVersion.SUPPORTED.value());
  }

  private static Fault unconfirmedRemoval(String address) {
    return ClusterError.REMOVAL_UNCONFIRMED.fault(
        "%s reports that this member was removed, but too few members confirm it.", address);
  }

  /// Chooses which of two refusals to report if no node accepts the request.
  private static Fault moreInformative(Fault earlier, Fault latest, String address) {
    if (MOST_INFORMATIVE.contains(earlier.sentinel())) {
      return earlier;
    }
    // The detail of a suspension is dropped, because it would seem to describe this node.
    return latest.sentinel() == ClusterError.MEMBER_SUSPENDED
        ? LogError.NO_LEADER.fault("%s failed with %s.", address, latest.sentinel())
        : latest;
  }

  /// Returns the other members in this data directory. The leader lets a node replace a member of
  /// the same name only if the node lists that member here.
  private List<String> predecessorsOf(MemberIdentity self) {
    return self.isJoining()
        ? directory.members().ids().stream().filter(id -> !id.equals(self.id())).toList()
        : List.of();
  }

  /// Returns the addresses to send the request to, in the order of preference.
  private Set<String> contacts(RunningMember local, List<RaftMember> formerPeers) {
    RaftMember self = local.self();
    List<RaftMember> members = new ArrayList<>();
    // Try the leader first. If that is this node, use its current address, which may have changed.
    local.log().leader().ifPresent(it -> members.add(it.id().equals(self.id()) ? self : it));
    members.addAll(local.log().members());
    members.addAll(formerPeers);
    return settings.addressesOf(members);
  }

  /// Moves the nodes whose last status request failed to the end, so that a dead node's timeout
  /// does not delay every step of a join.
  private Set<String> reachableFirst(Set<String> addresses) {
    Set<String> ordered = new LinkedHashSet<>(addresses);
    ordered.removeIf(address -> peers.lastFailure(address).isPresent());
    ordered.addAll(addresses);
    return ordered;
  }

  /// Whether another node is worth trying, because it may respond differently.
  private static boolean isSpecificToNode(Sentinel refusal) {
    return switch (refusal.kind().retry()) {
      case ELSEWHERE, ONCE_RESOLVED -> true;
      case SHORTLY, IF_IDEMPOTENT -> refusal != LogError.MEMBERS_CHANGING;
      case NEVER -> refusal == LogError.STATE_MISMATCH;
      case IMMEDIATELY, WITH_BACKOFF -> false;
    };
  }

  /// Whether at least half of the members confirm that this member was removed. The quorum that
  /// commits a removal is large enough for that. The first report alone is not trusted, because it
  /// may come from a member that was rolled back to an old configuration.
  private boolean isRemovalConfirmed(RunningMember local, MemberApi.JoinRequest request) {
    List<RaftMember> members = local.log().members();
    List<CompletableFuture<Boolean>> responses =
        members.stream()
            .filter(member -> !member.id().equals(request.id()))
            .map(peer -> confirmsRemoval(peer, request))
            .toList();
    long confirmations = responses.stream().filter(CompletableFuture::join).count();
    return confirmations > 0 && 2 * confirmations >= members.size();
  }

  /// Asks a peer whether this member was removed, by sending it the join request. A response from a
  /// different member at the peer's address does not count, because that member may have joined a
  /// fork.
  private CompletableFuture<Boolean> confirmsRemoval(
      RaftMember peer, MemberApi.JoinRequest request) {
    return peers
        .status(peer)
        .thenCompose(status ->
            status.member().id().equals(peer.id())
                ? peers.join(peer.httpAddress(), request, List.of()).thenApply(_ -> false)
                : CompletableFuture.completedFuture(false))
        .exceptionally(failure ->
            Throwables.getRootCause(failure) instanceof Fault refusal
                && refusal.sentinel() == LogError.MEMBER_REMOVED);
  }
}
