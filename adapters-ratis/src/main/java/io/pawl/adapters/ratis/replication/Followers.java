// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.replication;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/// What a leader knows about its followers, and can ask of them. Thread-safe. Never blocks.
public interface Followers {

  /// Returns the time since this member last became leader, or 0 if it never has.
  long millisAsLeader();

  /// Returns the time since a follower last replied, or `Long.MAX_VALUE` if it is unknown.
  long millisSinceLastReply(RaftPeerId follower);

  /// Returns the highest index known to be replicated on a follower.
  long matchIndex(RaftPeerId follower);

  /// Returns the lowest match index among the followers that have replied recently, including a
  /// joining node, or `Long.MAX_VALUE` if there is none.
  long lowestMatchIndex(Duration recently);

  /// Sends the commit index to a follower immediately, unless `index` was already sent.
  void announceCommit(RaftPeerId follower, long index);

  /// Completes with true if no newer leader had been elected when a read arrived, or with false if
  /// that could not be confirmed in time.
  ///
  /// @param reader a member known to have been in this leader's term after the read arrived,
  ///   possibly the leader itself. If it forms a quorum with the leader, no heartbeat is needed
  CompletableFuture<Boolean> confirm(RaftServer.Division division, RaftPeerId reader);
}
