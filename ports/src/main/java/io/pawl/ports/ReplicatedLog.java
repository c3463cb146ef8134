// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Proposal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

/**
 * The consensus log that all members share. Every operation works on any member, because a follower
 * relays it to the leader. Futures complete on the log's own threads, so callbacks must not block.
 */
public interface ReplicatedLog extends AutoCloseable {

  /**
   * Makes one attempt to append a proposal. The future completes within a few seconds, and never
   * exceptionally.
   *
   * <p>The result comes from the leader, after a quorum has synced the entry and the leader has
   * applied it. This member may not have applied it yet, so wait for a {@link #readBarrier} before
   * reading.
   *
   * <p>A refusal with {@code NO_LEADER} or {@code OVERLOADED} guarantees that this attempt was not
   * appended and never will be. After {@link Result.Unknown}, it may still take effect, even much
   * later. In all three cases, the caller may retry with the same id.
   *
   * <p>An {@link io.pawl.domain.machine.Command.Upgrade} is refused with {@code MEMBERS_CHANGING}
   * unless it names exactly the members, and no node is being added.
   */
  CompletableFuture<Result> propose(Proposal proposal);

  /**
   * Completes with true once this member has applied everything that any member had applied or
   * acknowledged before the call, so that a subsequent local read is linearizable.
   *
   * <p>Completes with false immediately if no leader is known, and after about two seconds at most
   * if there is no quorum, or this member is lagging or has been removed. Never completes
   * exceptionally.
   */
  CompletableFuture<Boolean> readBarrier();

  /**
   * Returns the current leader, if this member knows of one. A member reports itself only after it
   * has applied everything that earlier leaders acknowledged.
   */
  Optional<Member> leader();

  /** Returns all members, including this one. */
  List<Member> members();

  /**
   * Advances the process of adding a node to the cluster by one step. The leader makes one
   * membership change at a time: it first removes any unreachable member with the same name, and
   * then adds the node.
   *
   * <p>Until the node is a member, the future fails with a {@link Fault}. Retry after {@code
   * MEMBERS_CHANGING}, {@code MEMBERS_MISSING} or {@code NO_LEADER}.
   *
   * @param supported the highest cluster version that the node supports. A new node is refused with
   *     {@code RELEASE_TOO_OLD} if the cluster is beyond it, or is being upgraded beyond it
   * @param wasMember whether the node has been a member before. If so, and it has since been
   *     removed, it is refused with {@code MEMBER_REMOVED} instead of being added again
   * @return the index of the last committed entry that the node has acknowledged. Unlike a later
   *     entry, it cannot have been truncated since
   */
  CompletableFuture<Long> join(Member node, ClusterVersion supported, boolean wasMember);

  /**
   * Advances the removal of a member by one step. Completes normally once the member has been
   * removed, and until then fails as {@link #join} does.
   */
  CompletableFuture<Void> remove(String id);

  /**
   * Transfers leadership to the most up-to-date candidate, which takes far less time than an
   * election. Does nothing unless this member is the leader.
   *
   * @param candidates the ids of the other members that are able to lead
   * @return completes within about a second, whether or not the transfer succeeded, and never
   *     exceptionally
   */
  CompletableFuture<?> transferLeadership(Set<String> candidates);

  /** Returns this member's local status, without contacting other members. */
  Status status();

  /** Returns why this member's log makes too little progress to serve, if so. Never blocks. */
  Optional<String> problem();

  /**
   * Writes a snapshot of every entry applied so far, and then deletes what it replaces, except for
   * the last file of the log that it covers. Fails with {@code LOG_NOT_PURGED} if the log keeps
   * more.
   *
   * <p>After a restart has interrupted a purge, it may have to append an entry first, and fails
   * with {@code NO_LEADER} without a quorum.
   */
  CompletableFuture<LogPosition> takeSnapshot();

  /**
   * Replaces all of this member's entries and snapshots with one new snapshot, and makes its store
   * durable. Blocks until the old files are gone. Requires a quorum. On the leader, it also commits
   * the configuration again, under the newest key.
   */
  void compact();

  /**
   * Rereads this member's entries, vote, configuration and latest snapshot, while it keeps running.
   *
   * @param pace receives the number of bytes of each read. It may block, or throw to end the scrub
   * @throws Fault if a file is damaged, or {@code LOG_FAILED} if one cannot be read
   */
  void scrub(IntConsumer pace);

  /**
   * Whether this member needs a key to authenticate its stored entries or its configuration. Blocks
   * while it reads them.
   */
  boolean needsKey(DekId key);

  /**
   * Stops replicating, without changing the membership. Pending proposals complete with {@link
   * Result.Unknown}.
   */
  @Override
  void close();

  /**
   * A member's role and replication progress.
   *
   * @param term the current term
   * @param applied the index of the last applied entry
   * @param committed the index of the last entry known to be committed
   * @param last the position of the last entry in the local log or snapshot
   */
  record Status(MemberRole role, long term, long applied, long committed, LogPosition last) {}
}
