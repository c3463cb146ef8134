// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/// One attempt to confirm that this member is still the leader, on behalf of some reads. It
/// succeeds once a quorum has acknowledged requests that were sent after the round started.
///
/// An appender numbers its requests with increasing call IDs, so the ID in a reply tells whether
/// its request is recent enough. The [Leadership] lock guards the acknowledgements.
final class HeartbeatRound {
  private final CompletableFuture<Boolean> result = new CompletableFuture<>();
  private final List<CompletableFuture<Boolean>> reads;
  private final RaftConfiguration members;

  /// For each appender, the first call ID that it uses after the start of the round.
  private final Map<PatchedAppender, Long> firstCallIds = new HashMap<>();

  private final Set<RaftPeerId> confirmedBy = new HashSet<>();

  HeartbeatRound(
      List<CompletableFuture<Boolean>> reads,
      Collection<PatchedAppender> appenders,
      RaftConfiguration members,
      RaftPeerId leader) {
    this.reads = reads;
    this.members = members;
    appenders.forEach(appender -> firstCallIds.put(appender, appender.getCallId()));
    confirmedBy.add(leader);
  }

  /// Returns whether the round has succeeded, as a future that [Leadership] completes.
  CompletableFuture<Boolean> result() {
    return result;
  }

  /// Returns the reads that wait for this round, in arrival order.
  List<CompletableFuture<Boolean>> reads() {
    return reads;
  }

  boolean startedWithoutAppenders() {
    return firstCallIds.isEmpty();
  }

  /// Records a successful reply, and returns whether it completes a quorum.
  boolean recordAck(PatchedAppender appender, long callId) {
    if (callId < firstCallId(appender)) {
      return false;
    }
    boolean isNew = confirmedBy.add(appender.getFollowerId());
    return isNew && isQuorum(confirmedBy, members);
  }

  /// Whether a follower has neither confirmed this round, nor been sent a heartbeat in it.
  boolean needsHeartbeat(PatchedAppender appender) {
    return !confirmedBy.contains(appender.getFollowerId())
        && !appender.heartbeats().hasSentSince(firstCallId(appender));
  }

  /// An appender that is missing from the map was created later, so all of its calls count.
  private long firstCallId(PatchedAppender appender) {
    return firstCallIds.getOrDefault(appender, 0L);
  }

  /// Returns whether some members are a quorum. During joint consensus, that takes a majority of
  /// both the old and the new configuration.
  static boolean isQuorum(Set<RaftPeerId> ids, RaftConfiguration members) {
    Collection<RaftPeer> previous = members.getPreviousPeers();
    return isMajority(ids, members.getCurrentPeers())
        && (previous.isEmpty() || isMajority(ids, previous));
  }

  private static boolean isMajority(Set<RaftPeerId> ids, Collection<RaftPeer> voters) {
    return 2 * voters.stream().map(RaftPeer::getId).filter(ids::contains).count() > voters.size();
  }
}
