// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.node.directory.StoredIdentity;
import io.pawl.core.internal.node.frontend.Initializer;
import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.Platform;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.peers.PeerFailure;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.Advice;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Turns the requests that start a new cluster into events. It consults the peers on the caller's
 * thread, so that a slow peer does not hold up the lifecycle.
 */
record ClusterSetup(NodeResources node, Supervisor supervisor) implements Initializer {

  @Override
  public ClusterId initialize() {
    return initialize(Optional.empty());
  }

  @Override
  public ClusterId restore(Consumer<CommandTransaction> amendments) {
    return initialize(Optional.of(new Platform.Backup(amendments)));
  }

  private ClusterId initialize(Optional<Platform.Backup> backup) {
    Fault.throwIfPresent(supervisor.lifecycle().refusalToInitialize());
    requireEmptyDirectory();
    List<MemberStatus> others = node.peers().statuses(node.settings().otherNodes()).join();
    return supervisor.whileCreatingCluster(
        () -> {
          // If a peer has reported a cluster, the lifecycle refuses the request for good.
          if (others.isEmpty()) {
            requireNoObjection();
          }
          return supervisor.request(new Event.Initialize(backup, others)).cluster().orElseThrow();
        });
  }

  /** Reads the directory again, because an operator may have put data there since the start. */
  private void requireEmptyDirectory() {
    StoredIdentity stored = StoredIdentity.read(node.settings().data(), node.build().log());
    if (stored.database().isPresent()) {
      throw ClusterError.ALREADY_INITIALIZED.fault(
          "%s now holds database %s. Restart the node to open it.",
          node.settings().data(), stored.database().get());
    }
    stored.requireNoUnrecordedMember();
  }

  /**
   * Requires every peer to confirm that it has no cluster. Without a database ID, this node may be
   * a member that has lost its disk, and a peer that does not respond may still have the data.
   */
  private void requireNoObjection() {
    List<CompletableFuture<Optional<String>>> responses =
        node.settings().otherNodes().stream()
            .map(peer -> node.peers().objectionToNewCluster(peer))
            .toList();
    // The list may name this node by an alias, in which case it receives its own objection.
    String own = supervisor.creatingCluster().detail();
    List<String> objections =
        responses.stream()
            .flatMap(it -> it.join().stream())
            .filter(it -> !it.endsWith(own))
            .toList();
    if (!objections.isEmpty()) {
      throw ClusterError.NODE_NOT_READY.fault(
          "No cluster was created. %s %s",
          String.join(" ", objections), node.wording().of(Advice.START_EVERY_PEER));
    }
  }

  /** Writes a chunk of the backup that {@link #restore} reads. Offset 0 starts a new upload. */
  @Override
  public void receiveBackup(long offset, Bytes chunk) {
    supervisor.run(
        () -> {
          Fault.throwIfPresent(supervisor.lifecycle().refusalToInitialize());
          new FirstMembers(node.storage()).writeChunk(offset, chunk);
        });
  }

  @Override
  public ClusterId recover(boolean force, Consumer<State> authorization) {
    return recover(RecoveryMode.of(force), authorization);
  }

  ClusterId recover(RecoveryMode mode, Consumer<State> authorization) {
    Survey survey = surveyLostCluster();
    if (mode == RecoveryMode.LOSSLESS && survey.members().size() == 1) {
      requireNoLaterMember(survey);
    }
    Event request = new Event.Recover(survey, mode, authorization);
    return supervisor.request(request).cluster().orElseThrow();
  }

  /**
   * Requires every configured peer to show that it has no later state of this database. A log with
   * one member needs no other member's promise, but it may be an old copy, from before those peers
   * joined.
   */
  private void requireNoLaterMember(Survey survey) {
    List<String> doubtful =
        node.settings().otherNodes().stream()
            .filter(peer -> !isAccountedFor(peer, survey))
            .toList();
    if (!doubtful.isEmpty()) {
      throw ClusterError.RECOVERY_UNSAFE.fault(
          "This directory may be an old copy. These peers do not respond, or have a later cluster of this database: %s. Start them, or leave out any that was never a member.",
          String.join(", ", doubtful));
    }
  }

  private boolean isAccountedFor(String peer, Survey survey) {
    List<MemberStatus> response = node.peers().statuses(List.of(peer)).join();
    return response.isEmpty()
        ? node.peers().lastFailure(peer).equals(Optional.of(PeerFailure.NO_CLUSTER))
        : survey.accountsFor(response.get(0));
  }

  @Override
  public Promise leave(ClusterId cluster, NodeName recoverer) {
    // Refuse without queueing behind this node's own recovery. Otherwise, two nodes that recover at
    // the same time would wait for each other.
    NodeState state = supervisor.lifecycle().state();
    if (state instanceof NodeState.Replaying || state instanceof NodeState.Fencing) {
      throw ClusterError.RECOVERY_REFUSED.fault("This node is recovering the cluster itself.");
    }
    return supervisor.request(new Event.Leave(cluster, recoverer.value(), hasQuorum())).promise();
  }

  /**
   * Checks for a quorum with a read barrier. Knowing a leader is not enough, because members
   * briefly remember a leader that has died.
   */
  private boolean hasQuorum() {
    return supervisor.runningMember().filter(it -> it.log().readBarrier().join()).isPresent();
  }

  /** Surveys this member's cluster. Refuses to recover one that can still elect a leader. */
  private Survey surveyLostCluster() {
    if (hasQuorum()) {
      throw ClusterError.RECOVERY_REFUSED.fault("A quorum has just confirmed the leader.");
    }
    Lifecycle lifecycle = supervisor.lifecycle();
    JoinClient client = new JoinClient(node);
    Survey survey =
        lifecycle
            .state()
            .suspended()
            .map(it -> client.survey(node.status(it), it.log().members()))
            .or(
                () ->
                    supervisor
                        .runningMember()
                        .map(it -> client.survey(it.status(), it.log().members())))
            .orElseThrow(lifecycle::refusal)
            .join()
            .requireNotRecovered();
    // Each running member judges by its own configuration, which may be newer than this node's.
    for (MemberStatus running : survey.reachable().filter(it -> !it.isSuspended()).toList()) {
      List<MemberApi.MemberReport> members =
          node.peers()
              .members(running.member().clientAddress())
              .thenApply(MemberApi.MemberList::members)
              .exceptionally(unreachable -> List.of())
              .join();
      Fault.throwIfPresent(
          Survey.runningMajority(
              members.stream().map(it -> it.cluster().map(up -> it.toStatus())).toList()));
    }
    return survey;
  }
}
