// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.FormatMethod;
import io.pawl.app.api.MemberStatus;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.server.service.cluster.ClusterView.Report;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.LogPosition;
import io.pawl.ports.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * What the reachable nodes report about their members, and whether that makes a recovery safe.
 *
 * @param members the latest configuration in this member's log
 * @param others the responses of the other nodes, which may belong to any cluster
 */
record Survey(MemberStatus self, List<Member> members, List<MemberStatus> others) {

  /** Asks the members, and also the {@code --join} nodes in case members have moved. */
  static CompletableFuture<Survey> take(
      NodeResources node, MemberStatus self, List<Member> members) {
    return node.peers()
        .statuses(node.addressesOf(members))
        .thenApply(all -> all.stream().filter(it -> !it.member().equals(self.member())))
        .thenApply(others -> new Survey(self, members, others.distinct().toList()));
  }

  /** Whether the other node's cluster was recovered from a log at least as new as this member's. */
  static boolean supersedes(MemberStatus other, MemberStatus member) {
    return recoveredUpTo(other, member)
        .filter(last -> !isNewer(member.log().last(), last))
        .isPresent();
  }

  /** The last entry recovered, if the other node's cluster was recovered from this member's. */
  private static Optional<LogPosition> recoveredUpTo(MemberStatus other, MemberStatus member) {
    return other
        .origin()
        .filter(origin -> origin.cluster().equals(member.cluster().toString()))
        .map(MemberStatus.Origin::last);
  }

  /**
   * Describes an earlier recovery of this member's cluster, if any of the other nodes reports one.
   * That recovery lost no acknowledged write, so whatever this log has beyond it was never
   * committed.
   */
  static Optional<String> earlierRecovery(MemberStatus self, List<MemberStatus> others) {
    for (MemberStatus other : others) {
      Optional<LogPosition> recovered = recoveredUpTo(other, self);
      if (recovered.isPresent()) {
        String action =
            self.isSuspended() && supersedes(other, self)
                ? "This node joins the new cluster automatically."
                : "Start this node with an empty data directory.";
        return Optional.of(
            "%s has already recovered this cluster, up to %s. This log ends at %s. %s"
                .formatted(
                    other.member().node(),
                    recovered.get().toShortString(),
                    self.log().last().toShortString(),
                    action));
      }
    }
    return Optional.empty();
  }

  /**
   * Checks that no reachable node belongs to a cluster that was recovered from this one.
   *
   * @throws Fault {@code ALREADY_RECOVERED}
   */
  void requireNotRecovered() {
    Optional<String> recovery = earlierRecovery(self, others);
    if (recovery.isPresent()) {
      throw ClusterError.ALREADY_RECOVERED.fault(recovery.get());
    }
  }

  private static boolean isNewer(LogPosition one, LogPosition other) {
    return LogPosition.BY_RECENCY.compare(one, other) > 0;
  }

  /** The responses from this member's cluster, including its own. */
  Stream<MemberStatus> reachable() {
    return Stream.concat(Stream.of(self), others.stream())
        .filter(status -> status.cluster().equals(self.cluster()));
  }

  /** Reports on every node that responded, and on every member that did not. */
  List<Report> reports() {
    return Stream.concat(
            reachable().map(status -> new Report(status.member(), Optional.of(status))),
            members.stream()
                .filter(member -> statusOf(member).findAny().isEmpty())
                .map(member -> new Report(member, Optional.empty())))
        .sorted(Comparator.comparing(report -> report.member().id()))
        .toList();
  }

  /** The statuses reported for a member. There are several if copies of it respond too. */
  private Stream<MemberStatus> statusOf(Member member) {
    return reachable().filter(status -> status.member().id().equals(member.id()));
  }

  /**
   * Checks that this member's log contains every acknowledged write. The argument is that of Raft's
   * election restriction: a committed entry is in a majority of the logs, so the newest log has it
   * unless a majority is left out of the comparison.
   *
   * @throws Fault {@code RECOVERY_UNSAFE}
   */
  void requireLossless() {
    MemberStatus newest =
        reachable()
            .max(Comparator.comparing(status -> status.log().last(), LogPosition.BY_RECENCY))
            .orElseThrow();
    if (isNewer(newest.log().last(), self.log().last())) {
      throw unsafe(
          "The log of %s ends at %s, but %s at %s has a newer one, which ends at %s.",
          self.member().node(),
          self.log().last(),
          newest.member().node(),
          newest.member().clientAddress(),
          newest.log().last());
    }
    if (members.isEmpty()) {
      throw unsafe("The log of %s does not list the members.", self.member().node());
    }
    List<Member> missing =
        members.stream()
            .filter(member -> statusOf(member).noneMatch(MemberStatus::hasCompleteLog))
            .toList();
    if (2 * missing.size() > members.size()) {
      throw unsafe(
          "A majority of the members is unreachable or damaged, and may have had later writes: %s.",
          missing.stream().map(Member::node).sorted().collect(joining(", ")));
    }
  }

  @FormatMethod
  private static Fault unsafe(String format, Object... arguments) {
    return ClusterError.RECOVERY_UNSAFE.fault(String.format(format, arguments));
  }

  /**
   * Refuses a recovery while the old cluster can still elect a leader. Having no leader is not
   * enough, because that is also true during every election.
   *
   * @param members the status of each member; empty for one that is unreachable
   */
  static void requireMajorityLost(List<Optional<MemberStatus>> members) {
    List<MemberStatus> running =
        members.stream().flatMap(Optional::stream).filter(it -> !it.isSuspended()).toList();
    boolean hasCandidate = running.stream().anyMatch(Survey::mayBeElected);
    if (2 * running.size() > members.size() && hasCandidate) {
      String names = running.stream().map(it -> it.member().node()).collect(joining(", "));
      throw ClusterError.RECOVERY_REFUSED.fault("A majority of the members is running: %s.", names);
    }
  }

  /** Whether a member may be elected. An untrusted clock makes it unready, but not ineligible. */
  private static boolean mayBeElected(MemberStatus member) {
    return member.notReadyReason().isEmpty()
        || member.clock().filter(clock -> !clock.trusted()).isPresent();
  }
}
