// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Makes reads linearizable: the leader answers a read only after a majority has acknowledged an
 * append that was sent after the read arrived (ADR 0027).
 *
 * <p>Ratis 3.3.0 asks the majority only once per commit. Without this class, a leader that was
 * deposed, but does not know it yet, could return stale data. Remove this class and {@link
 * Leadership} when Ratis confirms every read.
 */
public final class ReadConfirmation {
  /** The latest leadership of this member; null before the first. It may be over. */
  private volatile @Nullable Leadership latest;

  /** Returns the leadership with this state. If it is a new one, it replaces the last one. */
  synchronized Leadership of(RaftServer.Division division, LeaderState state) {
    Leadership known = latest;
    if (known == null || !known.isOf(state)) {
      known = new Leadership(division, state);
      latest = known;
    }
    return known;
  }

  /** How long this member has led. */
  public long leadsSinceMillis() {
    Leadership leadership = latest;
    return leadership == null ? 0 : leadership.ageMillis();
  }

  /** How long a follower has not replied to this leader. */
  public long silentMillis(RaftPeerId follower) {
    return follower(follower)
        .map(known -> known.getLastRpcResponseTime().elapsedTimeMs())
        .orElse(Long.MAX_VALUE);
  }

  /** The last entry that a follower has acknowledged to this leader. */
  public long acknowledgedBy(RaftPeerId follower) {
    return follower(follower).map(FollowerInfo::getMatchIndex).orElse(RaftLog.INVALID_LOG_INDEX);
  }

  private Optional<FollowerInfo> follower(RaftPeerId id) {
    return Optional.ofNullable(latest).flatMap(leadership -> leadership.follower(id));
  }

  /** Sends the commit index to a follower without delay, unless it was sent this much already. */
  public void announceCommit(RaftPeerId follower, long index) {
    Leadership leadership = latest;
    if (leadership != null) {
      leadership.announceCommit(follower, index);
    }
  }

  /**
   * Completes with true if no later leader had been elected when the read arrived, and with false
   * if that could not be confirmed in time.
   *
   * @param reader a member that was in this leader's term after the read arrived. If the two are a
   *     majority, no heartbeat is needed. It may be the leader itself
   */
  public CompletableFuture<Boolean> confirm(RaftServer.Division division, RaftPeerId reader) {
    RaftConfiguration members = division.getRaftConf();
    Collection<RaftPeer> voters = members.getCurrentPeers();
    long confirmed =
        voters.stream()
            .map(RaftPeer::getId)
            .filter(id -> id.equals(reader) || id.equals(division.getId()))
            .count();
    if (2 * confirmed > voters.size() && members.getPreviousPeers().isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    Leadership leadership = latest;
    return leadership == null ? CompletableFuture.completedFuture(false) : leadership.confirm();
  }
}
