// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.membership;

import static java.util.stream.Collectors.joining;

import io.pawl.core.internal.node.capacity.Headroom;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.ExpectedDatabase;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.Succession;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.peers.PeerFailure;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// Looks for a cluster that a node without a running member can join. If there is none, it explains
/// why to the operator. It only queries the peers, and changes nothing. Methods block.
final class ClusterSearch {
  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Kek kek;
  private final PeerClient peers;
  private final NodeStatus status;
  private final Consumer<Optional<String>> onForeignPeerAdvice;

  /// @param onForeignPeerAdvice receives what to do about any peers that run in another cluster
  ClusterSearch(NodeResources resources, Consumer<Optional<String>> onForeignPeerAdvice) {
    this.settings = resources.settings();
    this.directory = resources.directory();
    this.kek = resources.kek();
    this.peers = resources.peers();
    this.status = resources.status();
    this.onForeignPeerAdvice = onForeignPeerAdvice;
  }

  /// Asks the peers once, and returns [Event.Found] or [Event.NotFound].
  ///
  /// @throws Fault if a joinable cluster has an unsupported version, or needs another KEK
  Event find(Lifecycle lifecycle) {
    Optional<Suspension> suspended = lifecycle.state().suspended();
    List<RaftMember> formerPeers = lifecycle.state().formerPeers();
    List<MemberStatus> responses = peers.statuses(settings.addressesOf(formerPeers)).join();
    List<MemberStatus> joinable = lifecycle.joinable(responses);
    // The check of the disk protects the quorum of the other members. A node with a suspended
    // member only replaces that member, which cannot cost them their quorum.
    Optional<String> lackOfSpace = suspended.isEmpty() ? lackOfSpace(joinable) : Optional.empty();
    try {
      for (MemberStatus peer : joinable) {
        Optional<String> problem = nameConflict(peer).or(() -> lackOfSpace);
        if (problem.isPresent()) {
          return new Event.NotFound(problem.get());
        }
        if (verifyVersionAndKeys(peer)) {
          return new Event.Found(peer);
        }
      }
    } catch (Fault fault) {
      if (fault.sentinel() != KekError.KEK_UNAVAILABLE) {
        throw fault;
      }
      return new Event.NotFound("Waiting for the KEK. " + fault.detail());
    }
    if (suspended.isPresent()) {
      Survey survey = Survey.of(status.ofSuspended(suspended.get()), formerPeers, responses);
      onForeignPeerAdvice.accept(survey.foreignPeerAdvice());
      Optional<String> advice =
          suspended.get().isSuperseded() ? Succession.describe(survey) : survey.advice();
      return new Event.NotFound(advice.orElse(""));
    }
    // A node without data belongs to no cluster, so no peer is foreign to it.
    onForeignPeerAdvice.accept(Optional.empty());
    return new Event.NotFound(whyEmpty(responses));
  }

  /// Returns why this node must not ask to join a peer's cluster under its name. The leader applies
  /// the same rule. Checking first also keeps an empty directory empty.
  private Optional<String> nameConflict(MemberStatus peer) {
    try {
      return peers.members(peer.member().httpAddress()).join().members().stream()
          .filter(member -> member.name().equals(settings.name().value()))
          .findFirst()
          .flatMap(this::conflictWith);
    } catch (CompletionException _) {
      return Optional.of("Waiting for %s to list the members.".formatted(peer.member().node()));
    }
  }

  /// Explains the conflict with a member of the same name, unless this node may replace it. The
  /// usual error advises removing that member, so a different error is used if that member is
  /// running.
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
  private Optional<String> lackOfSpace(List<MemberStatus> members) {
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
  private boolean verifyVersionAndKeys(MemberStatus peer) {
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

  /// Explains why a node without a member can join none of its peers, which it has just asked.
  private String whyEmpty(List<MemberStatus> responses) {
    Optional<DatabaseId> expected = settings.database();
    if (expected.isEmpty()) {
      return describePeers(
          responses,
          "This node has neither peers nor a database ID.",
          "No peer has a cluster yet, and this node has no database ID.");
    }
    return "Waiting to join database %s. %s"
        .formatted(
            expected.get(),
            describePeers(
                responses,
                "No other peers are configured. List the members with `NodeBuilder.peers`.",
                "No peer has any data. Check the list of peers, and every node's path and volume. Only"
                    + " if the data is lost on all nodes, stop one, run `pawl database restore` or call"
                    + " `NodeBuilder.restore` there, and give every node the new ID."));
  }

  /// Returns advice, followed by what is wrong with each configured peer.
  ///
  /// @param withoutPeers the whole result if no peer is configured
  /// @param ifAllAreEmpty the whole result if every peer responds that it has no cluster
  private String describePeers(
      List<MemberStatus> responses, String withoutPeers, String ifAllAreEmpty) {
    List<String> others = settings.otherNodes();
    if (others.isEmpty()) {
      return withoutPeers;
    }
    Map<String, PeerFailure> failures = new TreeMap<>();
    others.forEach(peer -> peers.lastFailure(peer).ifPresent(it -> failures.put(peer, it)));
    if (others.stream().map(failures::get).allMatch(PeerFailure.NO_CLUSTER::equals)) {
      return ifAllAreEmpty;
    }
    ExpectedDatabase expected = new ExpectedDatabase(settings.database());
    String advice =
        "No peer can add this node. Check that `NodeBuilder.peers` lists the addresses at"
            + " which members serve requests, not those for Raft.";
    for (MemberStatus peer : responses) {
      String address = peer.member().httpAddress();
      if (!expected.accepts(peer.cluster())) {
        failures.put(address, new PeerFailure("another database, " + peer.cluster().database()));
        advice = "Check the configured ID, which a restore or a forced recovery changes.";
      } else if (peer.leader().isEmpty()) {
        failures.put(address, new PeerFailure("no leader"));
        advice =
            "The cluster needs a quorum to add this node. If this node has had data, check its path and volume. Start the other members.";
      }
    }
    return advice
        + failures.entrySet().stream()
            .map(failure -> " %s: %s.".formatted(failure.getKey(), failure.getValue().reason()))
            .collect(joining());
  }
}
