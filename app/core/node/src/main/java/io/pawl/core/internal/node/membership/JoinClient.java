// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.membership;

import com.google.common.base.Throwables;
import io.pawl.core.internal.node.capacity.Headroom;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.member.RunningMember;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// The requests with which a node finds its cluster and joins it. Most methods block.
final class JoinClient {
  /// Errors that are reported even if a node that is asked later fails for another reason.
  private static final Set<Sentinel> MOST_TELLING =
      Set.of(
          LogError.STATE_MISMATCH, LogError.MEMBER_DATA_MISSING, ClusterError.REMOVAL_UNCONFIRMED);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Kek kek;
  private final PeerClient peers;

  JoinClient(NodeSettings settings, DataDirectory directory, Kek kek, PeerClient peers) {
    this.settings = settings;
    this.directory = directory;
    this.kek = kek;
    this.peers = peers;
  }

  /// Returns why this node must not ask to join a peer's cluster under its name. The leader applies
  /// the same rule. Checking first also keeps an empty directory empty.
  Optional<String> nameConflict(MemberStatus peer) {
    try {
      return peers.members(peer.member().httpAddress()).join().members().stream()
          .filter(member -> member.name().equals(settings.name().value()))
          .findFirst()
          .flatMap(this::conflictWith);
    } catch (CompletionException _) {
      return Optional.of("Waiting for %s to list the members.".formatted(peer.member().node()));
    }
  }

  /// Explains the conflict with a member of the same name. The usual remedy is to remove that
  /// member, so one that is running gets another error.
  private Optional<String> conflictWith(MemberApi.MemberReport namesake) {
    return Applicant.refusalToReplace(namesake.id(), directory.members().ids())
        .map(refusal ->
            namesake.cluster().isPresent()
                ? LogError.NAME_IN_USE.fault(
                    "%s is running at %s.", namesake.id(), namesake.listen())
                : refusal)
        .map(Fault::getMessage);
  }

  /// Returns why this node's disk is too small for its peers' data. A node becomes a voter once it
  /// has received the data, and before it has stored the rows. If it then halted as the second
  /// member, the first would lose its quorum.
  Optional<String> lackOfSpace(List<MemberStatus> members) {
    // Take the largest, because a peer that is itself joining may have no data yet.
    long snapshotBytes =
        members.stream().mapToLong(MemberStatus::nextSnapshotBytes).max().orElse(0);
    long missing = new Headroom(settings.diskSpace(), snapshotBytes).missingMebibytesToJoin();
    return missing <= 0
        ? Optional.empty()
        : Optional.of(
            "This node needs %s MiB more free disk space to join. Grow its disk, or free up space on it, and it joins by itself. It may need less after `pawl compact` or `Database.compact`."
                .formatted(missing));
  }

  /// Checks that this node supports a peer's cluster version and can unwrap its keys. Returns false
  /// if the peer is not serving.
  ///
  /// @throws Fault if the cluster's version is unsupported, or a key cannot be unwrapped
  boolean verify(MemberStatus peer) {
    String subject = "The cluster at " + peer.member().httpAddress();
    peer.versions().cluster().requireSupported(subject);
    try (UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(peer.cluster()))) {
      MemberApi.Ring response = peers.keyRing(peer.member().httpAddress()).join();
      if (response.ring().isEmpty()) {
        return false; // A new cluster has neither keys nor a version to check yet.
      }
      // Fetch the version again. The first status may have been stale, but the peer has passed a
      // read barrier to serve the key ring.
      peers.status(peer.member()).join().versions().cluster().requireOpenable(subject);
      KeyRing ring = KeyRingCodec.decode(response.ring().get()).orElseThrow();
      keys.load(ring);
      keys.kekChoice().requireOrder(ring);
      return true;
    } catch (CompletionException _) {
      return false;
    }
  }

  /// Asks the leader to add this node, or to confirm that it is a member. Any member can forward
  /// the request, so this tries one address after another, until a node accepts it or gives a
  /// refusal that every other node would repeat.
  ///
  /// @return the index of the last log entry that the member has acknowledged
  /// @throws Fault until it is a member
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
        if (refusal.sentinel() == LogError.MEMBER_REMOVED && !isRemoved(local, request)) {
          toReport = unconfirmedRemoval(address);
        } else if (isSpecificToNode(refusal.sentinel())) {
          toReport = moreTelling(toReport, refusal, address);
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
  private static Fault moreTelling(Fault earlier, Fault latest, String address) {
    if (MOST_TELLING.contains(earlier.sentinel())) {
      return earlier;
    }
    // The detail of a suspension is dropped, because it would seem to describe this node.
    return latest.sentinel() == ClusterError.MEMBER_SUSPENDED
        ? LogError.NO_LEADER.fault("%s failed with %s.", address, latest.sentinel())
        : latest;
  }

  private List<String> predecessorsOf(MemberIdentity self) {
    return self.isJoining()
        ? directory.members().ids().stream().filter(id -> !id.equals(self.id())).toList()
        : List.of();
  }

  private Set<String> contacts(RunningMember local, List<RaftMember> formerPeers) {
    RaftMember self = local.self();
    List<RaftMember> members = new ArrayList<>();
    // Try the leader first. If that is this node, use its current address, which may have changed.
    local.log().leader().ifPresent(it -> members.add(it.id().equals(self.id()) ? self : it));
    members.addAll(local.log().members());
    members.addAll(formerPeers);
    return settings.addressesOf(members);
  }

  /// Keeps a dead node's timeout from delaying every step of a join.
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
  private boolean isRemoved(RunningMember local, MemberApi.JoinRequest request) {
    List<RaftMember> members = local.log().members();
    List<CompletableFuture<Boolean>> responses =
        members.stream()
            .filter(member -> !member.id().equals(request.id()))
            .map(peer -> confirmsRemoval(peer, request))
            .toList();
    long confirmations = responses.stream().filter(CompletableFuture::join).count();
    return confirmations > 0 && 2 * confirmations >= members.size();
  }

  /// Asks a peer whether this member was removed. A response from a different member at the peer's
  /// address does not count, because that member may have joined a fork.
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
