// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The consensus log that all members share. Every operation works on any member, because a
/// follower relays it to the leader. Futures complete on the log's own threads, so callbacks must
/// not block.
public interface ReplicatedLog {
  /// A proposal with a longer encoding is refused with `LOG_ENTRY_TOO_LARGE`.
  int MAX_PROPOSAL_BYTES = (4 << 20) - (1 << 10);

  /// Makes one attempt to append a proposal. The future completes within a few seconds, and never
  /// exceptionally.
  ///
  /// The result comes from the leader, after a quorum has synced the entry and the leader has
  /// applied it. This member may not have applied it yet, so wait for a [#readBarrier] before
  /// reading.
  ///
  /// A refusal with `NO_LEADER` or `OVERLOADED` guarantees that this attempt was not appended and
  /// never will be. After [Result.Unknown], it may still take effect, even much later. In all three
  /// cases, the caller may retry with the same id.
  ///
  /// A proposal is refused unless it decodes, and the leader's cipher [admits][LogCipher#admit] it.
  /// An [io.pawl.domain.machine.Upgrade] is refused with `MEMBERS_CHANGING` unless it names exactly
  /// the members, and no node is being added.
  CompletableFuture<Result> propose(Proposal proposal);

  /// Completes with true once this member has applied everything that any member had applied or
  /// acknowledged before the call, so that a subsequent local read is linearizable.
  ///
  /// Completes with false immediately if no leader is known, and after about two seconds at most if
  /// there is no quorum, or this member is lagging or has been removed. Never completes
  /// exceptionally.
  CompletableFuture<Boolean> readBarrier();

  /// Returns true only if a [#readBarrier] would pass at once, without a message to another member.
  /// Never blocks.
  default boolean canSkipBarrier() {
    return false;
  }

  /// Returns this member's local status, without contacting other members.
  Status status();

  /// Returns how far this member must apply its local log for the state to include every change in
  /// that log. This is the last index, or a lower one if the log ends with entries that have no
  /// proposals. May block.
  ///
  /// A member can learn of a configuration before it has the entries up to it. Its log is then
  /// known to be incomplete, and the result is `Long.MAX_VALUE`.
  default long lastChangeIndex() {
    return status().last().index();
  }

  /// Returns why this member's log makes too little progress to serve requests, or empty if the log
  /// is healthy. Never blocks.
  Optional<String> problem();

  /// A member's role and replication progress.
  ///
  /// @param term the current term
  /// @param applied the index of the last applied entry
  /// @param committed the index of the last entry known to be committed
  /// @param last the position of the last entry in the local log or snapshot
  record Status(MemberRole role, long term, long applied, long committed, LogPosition last) {
    private static final long MAX_LAG = 1000;

    /// Returns whether the member has too many committed entries left to apply to be ready.
    public boolean isLagging() {
      return applied + MAX_LAG < committed;
    }
  }
}
