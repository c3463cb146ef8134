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
 * The log that all members share. Only the leader appends to it. The futures complete on a thread
 * of the log, which must not be blocked.
 */
public interface ReplicatedLog extends AutoCloseable {

  /**
   * Appends a request. Completes when a majority of the members has synced it to disk, and this
   * member has applied it. Never fails.
   *
   * <p>The result is {@link Result.Unknown} if this member does not lead, or stops leading
   * meanwhile. The request may still take effect, even later.
   */
  CompletableFuture<Result> propose(Proposal request);

  /**
   * Confirms that this member can answer a read. If true, this member has applied every request
   * that was acknowledged, by any member, before this call. If false, it does not lead, or a
   * majority does not respond in time. Never fails.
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
   * @return when the node is a member: the last entry that it has acknowledged
   * @throws Fault it is not a member, or not yet. {@code MEMBERS_CHANGING}, {@code MEMBERS_MISSING}
   *     and {@code NO_LEADER}: call this again
   */
  long join(Member node, boolean wasMember);

  /**
   * Takes a step to remove the member with this id. Returns if it is none any more.
   *
   * @throws Fault it is a member still, as for {@link #join}
   */
  void remove(String id);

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
