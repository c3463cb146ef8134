// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import com.google.common.collect.ImmutableSet;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Makes reads linearizable: the leader serves a read only after a quorum has acknowledged a request
 * sent after the read arrived (ADR 0051).
 *
 * <p>Ratis contacts a quorum only once per commit index, so a deposed leader that has not yet heard
 * of its successor could return stale data.
 */
public final class StaleReadPatch {
  /** This member's most recent term as leader, which may have ended. Null if it has never led. */
  private volatile @Nullable Leadership latest;

  /** Creates the appender for a follower. A new {@code state} starts a new leadership. */
  public LogAppender appender(
      RaftServer.Division division, LeaderState state, FollowerInfo follower) {
    return leadershipFor(division, state).appender(follower);
  }

  private synchronized Leadership leadershipFor(RaftServer.Division division, LeaderState state) {
    Leadership leadership = latest;
    if (leadership == null || !leadership.belongsTo(state)) {
      leadership = new Leadership(division, state);
      latest = leadership;
    }
    return leadership;
  }

  /** Returns the time since this member last became leader, or 0 if it never has. */
  public long millisAsLeader() {
    Leadership leadership = latest;
    return leadership == null ? 0 : leadership.ageMillis();
  }

  /** Returns the time since a follower last replied, or {@code Long.MAX_VALUE} if it is unknown. */
  public long millisSinceLastReply(RaftPeerId follower) {
    return follower(follower)
        .map(info -> info.getLastRpcResponseTime().elapsedTimeMs())
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the highest index known to be replicated on a follower. */
  public long matchIndex(RaftPeerId follower) {
    return follower(follower).map(FollowerInfo::getMatchIndex).orElse(RaftLog.INVALID_LOG_INDEX);
  }

  /**
   * Returns the lowest match index among the followers that have replied recently, including a
   * joining node, or {@code Long.MAX_VALUE} if there is none.
   */
  public long lowestMatchIndex(Duration recently) {
    return Stream.ofNullable(latest)
        .flatMap(leadership -> leadership.followers().stream())
        .filter(info -> info.getLastRpcResponseTime().elapsedTimeMs() < recently.toMillis())
        .mapToLong(FollowerInfo::getMatchIndex)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private Optional<FollowerInfo> follower(RaftPeerId id) {
    return Optional.ofNullable(latest).flatMap(leadership -> leadership.follower(id));
  }

  /** Sends the commit index to a follower immediately, unless {@code index} was already sent. */
  public void announceCommit(RaftPeerId follower, long index) {
    Leadership leadership = latest;
    if (leadership != null) {
      leadership.announceCommit(follower, index);
    }
  }

  /**
   * Completes with true if no newer leader had been elected when the read arrived, or with false if
   * that could not be confirmed in time.
   *
   * @param reader a member known to have been in this leader's term after the read arrived,
   *     possibly the leader itself. If it forms a quorum with the leader, no heartbeat is needed
   */
  public CompletableFuture<Boolean> confirm(RaftServer.Division division, RaftPeerId reader) {
    RaftConfiguration members = division.getRaftConf();
    Set<RaftPeerId> confirmed = ImmutableSet.of(reader, division.getId());
    Collection<RaftPeer> previous = members.getPreviousPeers();
    // Check both halves of a joint configuration, rather than fall back on heartbeats. A sole
    // member that is renewing its configuration has no follower to send them to.
    if (isMajority(confirmed, members.getCurrentPeers())
        && (previous.isEmpty() || isMajority(confirmed, previous))) {
      return CompletableFuture.completedFuture(true);
    }
    Leadership leadership = latest;
    return leadership == null ? CompletableFuture.completedFuture(false) : leadership.confirm();
  }

  private static boolean isMajority(Set<RaftPeerId> ids, Collection<RaftPeer> voters) {
    return 2 * voters.stream().map(RaftPeer::getId).filter(ids::contains).count() > voters.size();
  }
}
