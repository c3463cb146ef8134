// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import com.google.common.collect.ImmutableSet;
import io.pawl.adapters.ratis.replication.Followers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;

/// Makes reads linearizable: the leader serves a read only after a quorum has acknowledged a
/// request sent after the read arrived.
///
/// Ratis contacts a quorum only once per commit index, so a deposed leader that has not yet heard
/// of its successor could return stale data.
///
/// The confirmation needs the leader's appenders, so this class creates them, in one [Leadership]
/// per term. For the same reason, it answers the adapter's other queries about the [Followers].
public final class StaleReadPatch implements Followers {
  /// This member's most recent term as leader, which may have ended. Empty if it has never led.
  private volatile Optional<Leadership> latest = Optional.empty();

  /// Creates the appender for a follower. Ratis creates a `state` for each term that it leads, so a
  /// new one starts a new [Leadership].
  public LogAppender newAppender(
      RaftServer.Division division, LeaderState state, FollowerInfo follower) {
    return leadershipFor(division, state).newAppender(follower);
  }

  private synchronized Leadership leadershipFor(RaftServer.Division division, LeaderState state) {
    if (latest.filter(leadership -> leadership.belongsTo(state)).isEmpty()) {
      latest = Optional.of(new Leadership(division, state));
    }
    return latest.orElseThrow();
  }

  @Override
  public long millisAsLeader() {
    return latest.map(Leadership::ageMillis).orElse(0L);
  }

  @Override
  public long millisSinceLastReply(RaftPeerId follower) {
    return follower(follower)
        .map(info -> info.getLastRpcResponseTime().elapsedTimeMs())
        .orElse(Long.MAX_VALUE);
  }

  @Override
  public long matchIndex(RaftPeerId follower) {
    return follower(follower).map(FollowerInfo::getMatchIndex).orElse(RaftLog.INVALID_LOG_INDEX);
  }

  @Override
  public long lowestMatchIndex(Duration recently) {
    return latest.stream()
        .flatMap(leadership -> leadership.followers().stream())
        .filter(info -> info.getLastRpcResponseTime().elapsedTimeMs() < recently.toMillis())
        .mapToLong(FollowerInfo::getMatchIndex)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private Optional<FollowerInfo> follower(RaftPeerId id) {
    return latest.flatMap(leadership -> leadership.follower(id));
  }

  @Override
  public void announceCommit(RaftPeerId follower, long index) {
    latest.ifPresent(leadership -> leadership.announceCommit(follower, index));
  }

  @Override
  public CompletableFuture<Boolean> confirm(RaftServer.Division division, RaftPeerId reader) {
    // Both members are known to have been in this term after the read arrived. The shortcut must
    // cover joint configurations too: a sole member passes through one when it renews its
    // configuration, and has no follower to send heartbeats to.
    Set<RaftPeerId> confirmedBy = ImmutableSet.of(reader, division.getId());
    if (HeartbeatRound.isQuorum(confirmedBy, division.getRaftConf())) {
      return CompletableFuture.completedFuture(true);
    }
    return latest.map(Leadership::confirm).orElse(CompletableFuture.completedFuture(false));
  }
}
