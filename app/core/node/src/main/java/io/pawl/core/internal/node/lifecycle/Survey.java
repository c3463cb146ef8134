// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.MemberStatus.Origin;
import io.pawl.ports.peers.Promise;
import io.pawl.ports.peers.Report;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the reachable nodes report about their members. Unlike a promise, a report does not stop a
/// member, whose log may still grow. A survey can therefore rule out a recovery, but cannot prove
/// that one is safe.
///
/// A survey also reveals the peers that run in another cluster, as they do after a recovery or a
/// restore that this node has missed, and has [advice][#advice] for that case.
///
/// @param self the status of the member that takes the survey
/// @param members the latest configuration in this member's log
/// @param others the responses of the other nodes, which may belong to any cluster
public record Survey(MemberStatus self, List<RaftMember> members, List<MemberStatus> others) {

  /// Creates a survey from responses that may include this member's own, and duplicates.
  public static Survey of(
      MemberStatus self, List<RaftMember> members, List<MemberStatus> responses) {
    return new Survey(
        self,
        members,
        responses.stream()
            .filter(it -> !it.member().equals(self.member()))
            .collect(toMap(MemberStatus::member, it -> it, (first, _) -> first, LinkedHashMap::new))
            .values()
            .stream()
            .toList());
  }

  /// Whether a node's cluster was recovered from a log at least as new as the given one.
  static boolean isRecoveredFrom(MemberStatus other, Origin log) {
    return recoveredUpTo(other, log.cluster())
        .filter(last -> LogPosition.BY_RECENCY.compare(log.last(), last) <= 0)
        .isPresent();
  }

  /// The last entry recovered, if the other node's cluster was recovered from the given one.
  private static Optional<LogPosition> recoveredUpTo(MemberStatus other, String cluster) {
    return other.origin().filter(origin -> origin.cluster().equals(cluster)).map(Origin::last);
  }

  /// Refuses to recover a cluster twice. The earlier recovery lost no acknowledged write, so
  /// whatever this log has beyond it was never committed.
  public Optional<Fault> earlierRecovery() {
    return others.stream()
        .flatMap(other -> describeRecovery(other).stream())
        .findFirst()
        .map(ClusterError.ALREADY_RECOVERED::fault);
  }

  /// Refuses to recover a database while a peer runs its successor, which has another ID.
  public Optional<Fault> runningSuccessor() {
    String advice =
        "%s has already recovered or restored this database, as %s. To join it, start this node with that ID and an empty"
            + " data directory, and keep the old one. To discard that database instead, stop"
            + " its nodes for good and try again.";
    return foreigners().stream()
        .filter(other -> other.cluster().database().succeeds(self.cluster().database()))
        .findFirst()
        .map(other -> advice.formatted(other.member().node(), other.cluster().database()))
        .map(ClusterError.ALREADY_RECOVERED::fault);
  }

  /// Returns this survey, unless it shows an [#earlierRecovery].
  ///
  /// @throws Fault `ALREADY_RECOVERED`
  public Survey requireNotRecovered() {
    Fault.throwIfPresent(earlierRecovery());
    return this;
  }

  private Optional<String> describeRecovery(MemberStatus other) {
    LogPosition last = self.log().last();
    return recoveredUpTo(other, self.cluster().toString())
        .map(recovered ->
            "%s has already recovered this cluster, up to %s. This log ends at %s. %s"
                .formatted(
                    other.member().node(),
                    recovered.toShortString(),
                    last.toShortString(),
                    willJoin(other)
                        ? "This node joins the new cluster automatically, unless it reports that it was superseded. In that case, start it with an empty data directory, and keep the old one."
                        : "Start this node with an empty data directory, and keep the old one. That"
                            + " has acknowledged writes if the recovery used an outdated copy."));
  }

  /// Whether this member is suspended, and the other node's cluster was recovered with all of its
  /// log.
  private boolean willJoin(MemberStatus other) {
    return self.isSuspended()
        && isRecoveredFrom(other, new Origin(self.cluster().toString(), self.log().last()));
  }

  /// The nodes that run in another cluster, which this node will not join by itself.
  public List<MemberStatus> foreigners() {
    return others.stream()
        .filter(it -> !it.cluster().equals(self.cluster()) && !it.isSuspended() && !willJoin(it))
        .toList();
  }

  /// Tells the operator about the nodes in another cluster, if there are any.
  public Optional<String> advice() {
    // If this member still has a leader, an earlier recovery has not replaced its cluster. There
    // are two clusters then, and the operator must choose between them.
    return earlierRecovery()
        .filter(_ -> self.leader().isEmpty())
        .map(Fault::detail)
        .or(() -> foreigners().stream().findFirst().map(this::describeForeigner));
  }

  /// Like [#advice], but empty unless there are [#foreigners].
  public Optional<String> foreignPeerAdvice() {
    return advice().filter(_ -> !foreigners().isEmpty());
  }

  private String describeForeigner(MemberStatus other) {
    String name = other.member().node();
    DatabaseId database = other.cluster().database();
    if (self.isSuspended() && database.succeeds(self.cluster().database())) {
      return "%s runs the successor, database %s. To join it, this node needs that ID and an empty data directory."
          .formatted(name, database);
    }
    if (other.leader().isEmpty() && recoveredUpTo(self, other.cluster().toString()).isPresent()) {
      return ("%s missed the recovery of its cluster. Start it with an empty data directory, and keep"
              + " its old one. That has acknowledged writes if the recovery used an outdated copy.")
          .formatted(name);
    }
    return ("%s belongs to cluster %s, and this node to %s. Decide which cluster to keep, and start"
            + " the nodes of the other with empty data directories. Keep their old ones.")
        .formatted(name, other.cluster(), self.cluster());
  }

  /// The responses from this member's cluster, starting with its own.
  public Stream<MemberStatus> reachable() {
    return Stream.concat(Stream.of(self), others.stream())
        .filter(status -> status.cluster().equals(self.cluster()));
  }

  /// Like [#reachable], without this member.
  Stream<MemberStatus> reachablePeers() {
    return reachable().skip(1);
  }

  /// Whether a node has no writes that a recovery from this survey could overlook. That is so in
  /// three cases: the node is in this cluster, so that its log is compared; it has another
  /// database; or it is in the older cluster that this one was recovered from.
  public boolean accountsFor(MemberStatus node) {
    return reachable().anyMatch(it -> it.member().equals(node.member()))
        || !node.cluster().database().equals(self.cluster().database())
        || recoveredUpTo(self, node.cluster().toString()).isPresent();
  }

  /// The HTTP address of a reachable member.
  String addressOf(String id) {
    return reachable()
        .map(MemberStatus::member)
        .filter(member -> member.id().equals(id))
        .findFirst()
        .orElseThrow()
        .httpAddress();
  }

  /// The promises that a recovery would get, if nothing changed meanwhile.
  List<Promise> expectedPromises() {
    return reachable()
        .map(it ->
            new Promise(
                it.member().id(), it.log().last(), it.log().role().hasCompleteLog(), List.of()))
        .toList();
  }

  /// Reports on every node that responded, and on every member that did not.
  public List<Report> reports() {
    return Stream.concat(
            reachable().map(status -> new Report(status.member(), Optional.of(status))),
            members.stream()
                .filter(member -> statusOf(member).isEmpty())
                .map(member -> new Report(member, Optional.empty())))
        .sorted(Comparator.comparing(report -> report.member().id()))
        .toList();
  }

  /// Applies [#runningMajority(List)] to the configuration of this member, if it is running.
  public Optional<Fault> runningMajority() {
    return self.isSuspended()
        ? Optional.empty()
        : runningMajority(members.stream().map(this::statusOf).toList());
  }

  private Optional<MemberStatus> statusOf(RaftMember member) {
    return reachable().filter(it -> it.member().id().equals(member.id())).findFirst();
  }

  /// Refuses a recovery while the old cluster can still elect a leader. It can if a majority is
  /// running, and at least one of those members is ready to lead. Having no leader is no proof of
  /// the opposite, because that is also true during every election.
  ///
  /// @param members the status of each member; empty for one that is unreachable
  public static Optional<Fault> runningMajority(List<Optional<MemberStatus>> members) {
    List<MemberStatus> running =
        members.stream().flatMap(Optional::stream).filter(it -> !it.isSuspended()).toList();
    if (2 * running.size() <= members.size()
        || running.stream().allMatch(member -> member.notReadyReason().isPresent())) {
      return Optional.empty();
    }
    String names = running.stream().map(it -> it.member().node()).collect(joining(", "));
    return Optional.of(
        ClusterError.RECOVERY_REFUSED.fault("A majority of the members is running: %s.", names));
  }
}
