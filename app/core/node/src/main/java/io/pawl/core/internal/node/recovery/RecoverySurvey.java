// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.recovery;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.lifecycle.RollCall;
import io.pawl.core.internal.node.lifecycle.RollCall.Response;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.peers.PeerFailure;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.node.supervisor.Supervisor;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.MemberStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Surveys a cluster for one recovery, with a [RollCall] over the real network. Every round refuses
/// the recovery as soon as it finds that the cluster can elect a leader, or has been recovered
/// already. Not thread-safe.
final class RecoverySurvey implements RollCall.Network {
  private static final Logger LOG = LoggerFactory.getLogger(RecoverySurvey.class);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final NodeSettings settings;
  private final PeerClient peers;
  private final NodeStatus nodeStatus;
  private final Supervisor supervisor;
  private final List<String> morePeers;

  /// The status of this node's member when the survey began.
  private final MemberStatus self;

  private final Stopwatch elapsed = Stopwatch.createStarted();

  /// @param morePeers addresses to ask besides those of the members and of the configured peers
  RecoverySurvey(NodeResources resources, Supervisor supervisor, List<String> morePeers) {
    this.settings = resources.settings();
    this.peers = resources.peers();
    this.nodeStatus = resources.status();
    this.supervisor = supervisor;
    this.morePeers = morePeers;
    this.self = localSurvey().self();
  }

  /// Surveys this member's cluster. Refuses to recover one that can still elect a leader.
  Survey take(RecoveryMode mode) {
    Map<String, Response> responses = RollCall.take(this);
    requireNoOwnQuorum();
    Survey survey = requireClusterLost(responses);
    if (mode == RecoveryMode.LOSSLESS && survey.members().size() == 1) {
      requireNoLaterMember(survey, responses);
    }
    return survey;
  }

  @Override
  public Map<String, Response> ask() {
    return askWithin(PeerClient.SLOW_NODE_TIMEOUT);
  }

  @Override
  public Map<String, Response> askBriefly() {
    return askWithin(PeerClient.COLD_START_TIMEOUT);
  }

  private Map<String, Response> askWithin(Duration timeout) {
    requireNoOwnQuorum();
    Set<String> addresses = settings.addressesOf(localSurvey().members());
    addresses.addAll(morePeers);
    addresses.remove(self.member().httpAddress());
    Map<String, CompletableFuture<MemberStatus>> requests =
        Maps.toMap(addresses, address -> peers.status(address, timeout));
    Map<String, Response> responses = new HashMap<>();
    requests.forEach((address, request) -> responses.put(address, responseTo(address, request)));
    requireClusterLost(responses);
    return responses;
  }

  private void requireNoOwnQuorum() {
    if (supervisor.hasQuorum()) {
      throw ClusterError.RECOVERY_REFUSED.fault("A quorum has just confirmed the leader.");
    }
  }

  private Response responseTo(String address, CompletableFuture<MemberStatus> request) {
    try {
      MemberStatus status = request.join();
      boolean isInRaft = status.cluster().equals(self.cluster()) && !status.isSuspended();
      return isInRaft ? askAboutQuorum(address, status) : new RollCall.Present(status);
    } catch (CompletionException e) {
      PeerFailure failure = PeerFailure.of(e);
      return failure.equals(PeerFailure.NO_CLUSTER)
          ? new RollCall.Empty()
          : new RollCall.Unknown(failure.reason(), PeerFailure.isRefusal(e));
    }
  }

  /// Throws if the cluster has a quorum or can elect a leader, as a running peer sees it. That peer
  /// may reach nodes that this one cannot, and may have a newer configuration.
  private Response askAboutQuorum(String address, MemberStatus peer) {
    if (peer.leader().isPresent() && peers.hasQuorum(peer)) {
      throw ClusterError.RECOVERY_REFUSED.fault("%s has a quorum.", peer.member().node());
    }
    try {
      List<MemberApi.MemberReport> members = peers.members(address).join().members();
      Fault.throwIfPresent(
          Survey.runningMajority(members.stream().map(RecoverySurvey::statusIfUp).toList()));
      return new RollCall.Present(peer);
    } catch (CompletionException e) {
      return new RollCall.Unknown(PeerFailure.of(e).reason(), /* isRunning= */ true);
    }
  }

  /// The report on a member that is down names no cluster.
  private static Optional<MemberStatus> statusIfUp(MemberApi.MemberReport report) {
    return report.cluster().map(_ -> report.toStatus());
  }

  @Override
  public boolean waitFor(String unknownNodes) {
    Duration left = settings.limits().recoveryWait().minus(elapsed.elapsed());
    if (left.isNegative()) {
      LOG.warn("The recovery has stopped waiting for {}.", unknownNodes);
      return false;
    }
    LOG.info("The recovery is waiting for {}. Time left: {} s.", unknownNodes, left.toSeconds());
    Uninterruptibles.sleepUninterruptibly(Comparators.min(PAUSE, left));
    supervisor.requireRunning();
    return true;
  }

  /// Returns the survey of a cluster that cannot elect a leader, and that has not been recovered.
  @CanIgnoreReturnValue
  private Survey requireClusterLost(Map<String, Response> responses) {
    Survey survey = surveyOf(RollCall.statuses(responses));
    if (!survey.self().member().equals(self.member())) {
      throw ClusterError.RECOVERY_REFUSED.fault(
          "This node has rejoined or recovered its cluster meanwhile.");
    }
    Fault.throwIfPresent(
        survey.earlierRecovery().or(survey::runningSuccessor).or(survey::runningMajority));
    return survey;
  }

  /// Returns what this node knows without asking any peer.
  private Survey localSurvey() {
    return surveyOf(List.of());
  }

  /// Combines responses with the current status of the suspended or running member.
  private Survey surveyOf(List<MemberStatus> responses) {
    Lifecycle lifecycle = supervisor.lifecycle();
    return lifecycle
        .state()
        .suspended()
        .map(it -> Survey.of(nodeStatus.ofSuspended(it), it.log().members(), responses))
        .or(() ->
            supervisor
                .runningMember()
                .map(it -> Survey.of(it.status(), it.log().members(), responses)))
        .orElseThrow(lifecycle::refusal);
  }

  /// Requires every configured peer to show that it has no later state of this database. A log with
  /// one member needs no other member's promise, but it may be an old copy, from before those peers
  /// joined.
  private void requireNoLaterMember(Survey survey, Map<String, Response> responses) {
    List<String> doubtful =
        settings.otherNodes().stream()
            .filter(peer -> !isAccountedFor(requireNonNull(responses.get(peer)), survey))
            .toList();
    if (!doubtful.isEmpty()) {
      throw ClusterError.RECOVERY_UNSAFE.fault(
          "This directory may be an old copy. These peers do not respond, or have a later cluster of this database: %s. Start them, or leave out any that was never a member. Only if their data is lost for good, force the recovery.",
          String.join(", ", doubtful));
    }
  }

  private static boolean isAccountedFor(Response response, Survey survey) {
    return switch (response) {
      case RollCall.Present(MemberStatus status) -> survey.accountsFor(status);
      case RollCall.Empty _ -> true;
      case RollCall.Unknown _ -> false;
    };
  }
}
