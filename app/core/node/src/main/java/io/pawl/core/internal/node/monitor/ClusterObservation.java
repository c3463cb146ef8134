// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static java.util.stream.Collectors.toMap;

import io.pawl.domain.key.KeyRing;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What a running member knows about its cluster at one moment.
///
/// @param members empty unless this node is one of them
/// @param survey the latest status reports, which may predate a change to `members`
/// @param pausedWork why the erasure of old keys is paused, while this member lacks the disk space
public record ClusterObservation(
    MemberStatus self,
    List<RaftMember> members,
    List<Report> survey,
    Optional<KeyRing> ring,
    Optional<String> pausedWork) {

  public ClusterObservation {
    // A joining node replays old configurations, which say nothing about the cluster as it is now.
    if (self.log().role() == MemberRole.JOINING) {
      members = List.of();
    }
  }

  enum Presence {
    REACHABLE,
    SUSPENDED,
    UNREACHABLE
  }

  boolean reachesQuorum() {
    return members.isEmpty() || 2 * absentCount() < members.size();
  }

  long absentCount() {
    return absentees().count();
  }

  /// The reports on the members that are unreachable or suspended.
  Stream<Report> absentees() {
    return reports().filter(report -> presenceOf(report) != Presence.REACHABLE);
  }

  Map<String, Presence> presenceById() {
    return reports().collect(toMap(it -> it.member().id(), ClusterObservation::presenceOf));
  }

  /// The reports of the survey on the current members.
  Stream<Report> reports() {
    return survey.stream().filter(report -> hasMember(report.member().id()));
  }

  boolean hasMember(String id) {
    return members.stream().anyMatch(member -> member.id().equals(id));
  }

  static Presence presenceOf(Report report) {
    return report
        .status()
        .map(status -> status.isSuspended() ? Presence.SUSPENDED : Presence.REACHABLE)
        .orElse(Presence.UNREACHABLE);
  }
}
