// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The members that share a [ReplicatedLog]. A follower relays each change to the leader. Futures
/// complete on the log's own threads, so callbacks must not block.
public interface LogMembership {
  /// Returns the current leader, if this member knows of one. A member reports itself only after it
  /// has applied everything that earlier leaders acknowledged.
  Optional<RaftMember> leader();

  /// Returns all members, including this one.
  List<RaftMember> members();

  /// Advances the process of adding a node to the cluster by one step. The leader makes one
  /// membership change at a time: if one of the node's predecessors is still a member, and is
  /// unreachable, the leader removes it before it adds the node. It removes no other member.
  ///
  /// Until the node is a member, the future fails with a [Fault]. Retry after `MEMBERS_CHANGING`,
  /// `MEMBERS_MISSING`, `MEMBER_DATA_MISSING` or `NO_LEADER`.
  ///
  /// @return the index of the last committed entry that the node has acknowledged. A committed
  ///   entry is never truncated, so the node's log must still reach this index
  CompletableFuture<Long> join(Applicant applicant);

  /// Advances the removal of a member by one step. Completes normally once the member has been
  /// removed, and until then fails as [#join] does.
  CompletableFuture<Void> remove(String id);

  /// Transfers leadership to the most up-to-date candidate, which takes far less time than an
  /// election. Does nothing unless this member is the leader.
  ///
  /// @param candidates the ids of the other members that are able to lead
  /// @return completes within about a second, whether or not the transfer succeeded, and never
  ///   exceptionally
  CompletableFuture<?> transferLeadership(Set<String> candidates);
}
