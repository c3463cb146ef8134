// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.replica.call.ClusterCalls;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;

/// A member of the cluster.
///
/// @param id the node's name with a random suffix. A node that loses its data gets a new id
/// @param name the node's name
/// @param address the node's advertised HTTP address, as in [NodeBuilder#peers(String...)]. A
///   standalone node reports `standalone.invalid:0`
/// @param status empty if the member is unreachable
/// @param isConfirmed whether a quorum has just confirmed the list of members. If not, the list is
///   only what this node last knew, and members may have been added or removed since
public record Member(
    String id, String name, String address, Optional<Status> status, boolean isConfirmed) {

  /// What a member reports about itself.
  ///
  /// @param isLeader whether it believes that it leads the cluster
  /// @param release what it has passed to [NodeBuilder#release(String)]
  /// @param clusterVersion the version that it has applied. See [Database#upgrade]
  /// @param revision counts the changes that it has applied. It lags if another member's is higher
  /// @param problem why it is not ready, or empty if it is
  public record Status(
      boolean isLeader,
      String release,
      int clusterVersion,
      long revision,
      Optional<String> problem) {}

  static List<Member> listOf(ClusterCalls.Members members) {
    return members.reports().stream().map(report -> of(report, members.isConfirmed())).toList();
  }

  private static Member of(Report report, boolean isConfirmed) {
    return new Member(
        report.member().id(),
        report.member().node(),
        report.member().httpAddress(),
        report.status().map(Member::statusOf),
        isConfirmed);
  }

  private static Status statusOf(MemberStatus status) {
    return new Status(
        status.log().role() == MemberRole.LEADER,
        status.versions().release(),
        status.versions().cluster().value(),
        status.revision(),
        status.notReadyReason());
  }
}
