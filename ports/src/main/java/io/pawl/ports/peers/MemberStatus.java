// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.ReplicatedLog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The status that a member reports about itself.
///
/// @param leader the leader's node name, if known
/// @param kekIds the ids of the KEKs that the member holds, starting with the new one during a
///   replacement
/// @param notReadyReason why the member is not ready to participate fully; empty if it is ready
/// @param certificate empty if TLS is disabled
/// @param disk the member's data disk. The space that a temporary second snapshot or store occupies
///   counts as free, unless the disk is below its reserve
/// @param writesRefused the reason, while any member is known to be short of disk space
/// @param warnings what an operator should attend to, although the member may be ready
/// @param origin present if the cluster was recovered from another one without losing a write
/// @param backups empty if none are scheduled
/// @param nextSnapshotBytes the disk space that the member's next snapshot can take. 0 if the
///   member is suspended
public record MemberStatus(
    RaftMember member,
    ClusterId cluster,
    ReplicatedLog.Status log,
    Optional<String> leader,
    long revision,
    String engine,
    Versions versions,
    String kekKind,
    List<String> kekIds,
    Optional<String> notReadyReason,
    Optional<Certificate> certificate,
    DiskSpace disk,
    Optional<String> writesRefused,
    List<Warning> warnings,
    Optional<Origin> origin,
    Optional<Backups> backups,
    long nextSnapshotBytes) {

  /// What a member runs, and what it could run.
  ///
  /// @param release the release of Pawl, such as `1.0.0`
  /// @param supported the highest cluster version that the release supports
  /// @param cluster the cluster version that the member has applied
  public record Versions(String release, ClusterVersion supported, ClusterVersion cluster) {}

  /// A condition that leads to an outage or to a loss if nobody acts. Any operator may see it.
  ///
  /// @param kind a name for programs. A later release may add others
  /// @param message says what is wrong and what to do, in whole sentences
  public record Warning(String kind, String message) {}

  /// A member's TLS certificate.
  ///
  /// @param warning what the operator should fix, although the member may be ready
  public record Certificate(Instant expiry, Optional<String> warning) {}

  /// A member's scheduled backups. Any operator may see this, so the reason for a failure is only
  /// logged.
  ///
  /// @param failures since the node started
  /// @param failing whether the latest attempt failed
  public record Backups(
      long intervalSeconds, Optional<Instant> lastSuccess, long failures, boolean failing) {}

  /// The log that a cluster was recovered from.
  ///
  /// @param cluster the id of the old cluster
  /// @param last the last entry that was recovered
  public record Origin(String cluster, LogPosition last) {}

  /// Whether the member only reports on its stored data, and takes no part in Raft.
  public boolean isSuspended() {
    return switch (log.role()) {
      case COPIED, DAMAGED, REJOINING, FENCED -> true;
      case LEADER, FOLLOWER, CANDIDATE, JOINING -> false;
    };
  }
}
