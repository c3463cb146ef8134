// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.timing;

import java.time.Duration;

/// The timeouts that tell slow from failed. All but [#CONNECT] derive from a proposal's deadline,
/// so that no delay is long enough to fail requests and yet too short to be noticed.
public final class Timeouts {
  /// How long a proposal waits for its result.
  public static final Duration PROPOSAL = Duration.ofSeconds(3);

  /// How long a log entry may take. A proposal waits for up to three entries in turn: the one for
  /// its follower's previous request, the one that the leader has in flight, and its own.
  public static final Duration ENTRY = PROPOSAL.dividedBy(3);

  /// How long a member waits for the leader's response, or for a read barrier. That allows for the
  /// entry that the leader has in flight, and one more.
  public static final Duration RELAY = ENTRY.multipliedBy(2);

  /// How long a fault may last before a member acts on it. By then, a proposal has timed out.
  public static final Duration TOLERANCE = PROPOSAL.plus(ENTRY);

  /// How long a follower initially gets to receive and store a mebibyte.
  public static final Duration TRANSFER = TOLERANCE.multipliedBy(2);

  /// How long storing a vote may take: two syncs, each of which may take as long as a proposal.
  public static final Duration VOTE = PROPOSAL.multipliedBy(2);

  /// The longest that a voter gets to store a term, and then its vote.
  public static final Duration ELECTION = VOTE.multipliedBy(2);

  /// How long a new connection gets. A cold JVM that is short of CPU time needs seconds for TLS.
  public static final Duration CONNECT = Duration.ofSeconds(10);

  /// How long a joining node may go without responding, before the leader gives up on it. The
  /// leader may first replace its connection once.
  public static final Duration JOIN = TOLERANCE.plus(CONNECT);

  private Timeouts() {}
}
