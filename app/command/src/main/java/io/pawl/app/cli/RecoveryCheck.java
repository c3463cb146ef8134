// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.util.stream.Collectors.joining;

import io.pawl.app.client.ClusterSurvey;
import io.pawl.app.client.OperatorClient;
import io.pawl.app.client.SurveyedCluster;
import io.pawl.core.internal.node.lifecycle.Recovery;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Applies Pawl's rules for a recovery to what every address reports. A node applies them too, but
/// only to the members that it can reach, which may be fewer than the operator can.
///
/// @param cluster the cluster to recover
record RecoveryCheck(ClusterSurvey survey, SurveyedCluster cluster) {

  /// Returns the leader, if the cluster has a quorum.
  Optional<String> leader(OperatorClient operator) {
    // A majority that agrees on a leader settles it. If fewer members name one, it may have just
    // died, so it counts only if a quorum confirms a read.
    Optional<String> claimed =
        cluster.reachable().stream().flatMap(it -> it.leader().stream()).findFirst();
    return cluster.list().leader().or(() -> claimed.filter(_ -> operator.hasQuorum(cluster)));
  }

  /// Returns a refusal if enough members are running to elect a leader.
  Optional<Fault> refusalIfMajorityRuns() {
    return Survey.runningMajority(
        cluster.list().members().stream().map(RecoveryCheck::statusOf).toList());
  }

  /// Empty for a member that is down, whose report names no cluster.
  private static Optional<MemberStatus> statusOf(MemberApi.MemberReport member) {
    return member.cluster().map(_ -> member.toStatus());
  }

  /// Checks that no other cluster has taken the place of this member's.
  ///
  /// @throws Fault `ALREADY_RECOVERED`
  void requireNoSuccessor(MemberStatus member) {
    Fault.throwIfPresent(seenFrom(member).requireNotRecovered().runningSuccessor());
  }

  /// Returns why a recovery on this member could lose an acknowledged write.
  Optional<String> riskOn(MemberStatus member) {
    return Recovery.predictRisk(seenFrom(member));
  }

  /// Returns a refusal if another member has a complete log that is newer than this one's.
  Optional<Fault> refusalIfLogIsBehind(MemberStatus member) {
    return Recovery.predictRiskDespiteForce(seenFrom(member))
        .map(ClusterError.RECOVERY_UNSAFE::fault);
  }

  /// The names of the members that no node has reached.
  List<String> missingMembers() {
    return cluster.list().members().stream()
        .filter(it -> it.state().equals("down"))
        .map(MemberApi.MemberReport::name)
        .toList();
  }

  /// The current addresses of the other members. They may have moved since this member last knew
  /// them.
  List<String> peersOf(MemberStatus member) {
    return cluster.reachable().stream()
        .map(MemberStatus::member)
        .filter(other -> !other.equals(member.member()))
        .map(RaftMember::httpAddress)
        .toList();
  }

  /// Lists a member's URL, and then the others that were asked, in the syntax of `--addr`.
  String urlsStartingWith(MemberStatus member) {
    String first = cluster.urls().getFirst().getScheme() + "://" + member.member().httpAddress();
    return Stream.concat(Stream.of(first), survey.urls().stream().map(URI::toString))
        .distinct()
        .collect(joining(","));
  }

  /// The survey that a member would take if it could reach every node that was found.
  private Survey seenFrom(MemberStatus member) {
    return Survey.of(
        member,
        cluster.list().members().stream()
            .map(it -> new RaftMember(it.id(), it.listen(), it.address()))
            .toList(),
        survey.clusters().stream().flatMap(it -> it.reachable().stream()).toList());
  }
}
