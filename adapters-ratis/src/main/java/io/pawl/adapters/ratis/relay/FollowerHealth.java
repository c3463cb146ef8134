// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import io.pawl.adapters.ratis.replication.Followers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/// What a leader can tell about its followers, to decide whether one of them should lead instead:
/// how much they have stored, and whether they can connect to it. Thread-safe. Never blocks.
///
/// The leader opens the connections that carry Raft's own messages. Only a relayed request shows
/// that a follower can connect in the other direction, so an idle follower
/// [pings][RemoteLeader#ping].
public final class FollowerHealth {
  private final RaftServer.Division division;
  private final Followers followers;

  /// When each follower last relayed a request, or was first expected to.
  private final Map<RaftPeerId, Long> relayedAtNanos = new ConcurrentHashMap<>();

  FollowerHealth(RaftServer.Division division, Followers followers) {
    this.division = division;
    this.followers = followers;
  }

  /// Records that a follower has connected to this member, to relay a request.
  void onRelay(RaftPeerId follower) {
    relayedAtNanos.put(follower, System.nanoTime());
  }

  /// Returns the ids of the followers that reply to this leader, but have relayed nothing within
  /// the timeout. A follower's timeout starts when a call of this method first finds it responsive.
  public Set<String> followersUnableToRelay(Duration timeout) {
    List<RaftPeerId> responsive = responsiveFollowers();
    // A follower that was down gets the full timeout when it returns.
    relayedAtNanos.keySet().retainAll(responsive);
    long now = System.nanoTime();
    responsive.forEach(id -> relayedAtNanos.putIfAbsent(id, now));
    if (followers.millisAsLeader() < timeout.toMillis()) {
      return new TreeSet<>();
    }
    return responsive.stream()
        .filter(id -> now - relayedAtNanos.getOrDefault(id, now) > timeout.toNanos())
        .map(RaftPeerId::toString)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// Resets the timeouts for followers that relay nothing. They start again when this member is
  /// next ready to lead.
  public void resetRelayTimeouts() {
    relayedAtNanos.clear();
  }

  /// Returns the last index that a quorum without this member has stored, or -1 if too few
  /// followers respond to elect another leader.
  public long replicatedWithoutLeader() {
    List<RaftPeerId> responsive = responsiveFollowers();
    int quorum = division.getRaftConf().getCurrentPeers().size() / 2 + 1;
    return responsive.stream()
        .map(followers::matchIndex)
        .sorted(Comparator.reverseOrder())
        .skip(quorum - 1)
        .findFirst()
        .orElse(RaftLog.INVALID_LOG_INDEX);
  }

  private List<RaftPeerId> responsiveFollowers() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(RaftPeer::getId)
        .filter(id -> followers.millisSinceLastReply(id) < division.properties().maxRpcTimeoutMs())
        .toList();
  }
}
