// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The log that all members share. Every operation works on any member: a follower relays it to the
 * leader. The futures complete on a thread of the log, which must not be blocked.
 */
public interface ReplicatedLog extends AutoCloseable {

  /**
   * Makes one attempt to append a proposal. Never fails, and completes within a few seconds.
   *
   * <p>The result is the leader's, after a majority has synced the entry and the leader has applied
   * it. This member may not have applied it yet: pass a {@link #readBarrier} before reading.
   *
   * <p>A refusal with {@code NO_LEADER} or {@code OVERLOADED} guarantees that this attempt was not
   * appended and never will be. After {@link Result.Unknown}, it may still take effect, even much
   * later. In all three cases, the caller may retry with the same id.
   */
  CompletableFuture<Result> propose(Proposal proposal);

  /**
   * Completes with true once this member has applied everything that any member had applied or
   * acknowledged before the call, so that a read of its state is linearizable.
   *
   * <p>Completes with false if that cannot be established within about two seconds, because there
   * is no quorum, or this member lags or was removed, and at once if no leader is known. Never
   * fails.
   */
  CompletableFuture<Boolean> readBarrier();

  /**
   * The member that leads, as far as this one knows. If it is this one, it has applied every
   * request that was acknowledged by earlier leaders.
   */
  Optional<Member> leader();

  /** All members, this one included. */
  List<Member> members();

  /**
   * Takes a step to make a node a member: first a member with the same name that is silent is
   * removed, then the node is added. The leader does this, one change at a time.
   *
   * @param wasMember refuses a node that was removed
   * @return when the node is a member: the last entry that it has acknowledged. Otherwise fails
   *     with a {@link Fault}. After {@code MEMBERS_CHANGING}, {@code MEMBERS_MISSING} or {@code
   *     NO_LEADER}, call this again
   */
  CompletableFuture<Long> join(Member node, boolean wasMember);

  /**
   * Takes a step to remove the member with this id. Completes normally if it has been removed, and
   * otherwise fails as {@link #join} does.
   */
  CompletableFuture<Void> remove(String id);

  /** This member's own view. Needs no other member. */
  Status status();

  /** Writes a snapshot in the background, and purges the log before it. */
  CompletableFuture<LogPosition> takeSnapshot();

  /** Leaves the cluster. Pending requests get an unknown result. */
  @Override
  void close();

  /**
   * How far a member is.
   *
   * @param role {@code leader}, {@code follower} or {@code candidate}; {@code joining} if this node
   *     is not a member yet
   * @param term the newest term that it knows
   * @param applied the index of the last entry that it has applied
   * @param committed the index of the last entry that it knows to be committed
   * @param last the index of the last entry in its log
   */
  record Status(String role, long term, long applied, long committed, long last) {}
}
