// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.adapters.ratis.timing.SharedTimer;
import io.pawl.ports.support.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/// One term in which this member is the leader. Runs the heartbeat rounds with which
/// [StaleReadPatch] confirms that it still is.
final class Leadership {
  /// How long a round waits before it involves all followers. Exceeds a typical LAN round trip.
  private static final long FAN_OUT_DELAY_MILLIS = 5;

  private static final Comparator<PatchedAppender> LATEST_REPLY_FIRST =
      Comparator.<PatchedAppender>comparingLong(appender -> appender.heartbeats().lastReplyNanos())
          .reversed();

  /// Keeps an appender that fails at once from spinning.
  private static final Executor AFTER_RESTART_DELAY = SharedTimer.after(Duration.ofMillis(50));

  private final RaftServer.Division division;
  private final LeaderState state;
  private final Timestamp startedAt = Timestamp.currentTime();

  /// Every follower of this term, including those whose appender has stopped.
  private final Map<RaftPeerId, FollowerInfo> followers = new ConcurrentHashMap<>();

  @GuardedBy("this")
  private final Map<RaftPeerId, PatchedAppender> appenders = new HashMap<>();

  /// Reads that arrived after the current round started.
  @GuardedBy("this")
  private List<CompletableFuture<Boolean>> waiting = new ArrayList<>();

  @GuardedBy("this")
  private @Nullable Round current;

  Leadership(RaftServer.Division division, LeaderState state) {
    this.division = division;
    this.state = state;
  }

  @SuppressWarnings("ReferenceEquality") // Ratis creates a state for each term that it leads.
  boolean belongsTo(LeaderState other) {
    return state == other;
  }

  /// Creates an appender for a follower, replacing any previous one.
  synchronized LogAppender appender(FollowerInfo follower) {
    PatchedAppender appender =
        new PatchedAppender(
            division,
            new ObservedLeaderState(state, this::onReply, this::onFailure),
            follower,
            this::onStop);
    appenders.put(follower.getId(), appender);
    followers.put(follower.getId(), follower);
    return appender;
  }

  /// Replaces a failed appender on another thread, because Ratis may be waiting for the appender's
  /// thread under the server's lock.
  private void onFailure(LogAppender appender) {
    AFTER_RESTART_DELAY.execute(() -> replace(appender));
  }

  private void replace(LogAppender failed) {
    FollowerInfo follower = failed.getFollower();
    synchronized (division) {
      // Otherwise the term, the join or the membership has ended.
      if (appenderOf(follower).equals(Optional.of(failed))) {
        FailedAppenderPatch.replace(state, failed, () -> appenderOf(follower));
      }
    }
  }

  private synchronized Optional<LogAppender> appenderOf(FollowerInfo follower) {
    return Optional.ofNullable(appenders.get(follower.getId()));
  }

  Optional<FollowerInfo> follower(RaftPeerId id) {
    return Optional.ofNullable(followers.get(id));
  }

  Collection<FollowerInfo> followers() {
    return followers.values();
  }

  synchronized void announceCommit(RaftPeerId follower, long index) {
    PatchedAppender appender = appenders.get(follower);
    if (appender != null) {
      appender.announceCommit(index);
    }
  }

  long ageMillis() {
    return startedAt.elapsedTimeMs();
  }

  /// Completes with true once a quorum has acknowledged requests sent after this call, or with
  /// false if none does so within the maximum election timeout.
  ///
  /// Only one round of heartbeats runs at a time. Reads that arrive during a round share the next
  /// one.
  CompletableFuture<Boolean> confirm() {
    CompletableFuture<Boolean> read = new CompletableFuture<>();
    synchronized (this) {
      if (appenders.isEmpty()) {
        return CompletableFuture.completedFuture(false);
      }
      waiting.add(read);
    }
    startRound();
    return read;
  }

  /// Sends heartbeats to just enough followers for a quorum, and to the rest if those are slow.
  private void startRound() {
    Round round;
    List<PatchedAppender> targets;
    synchronized (this) {
      if (current != null || waiting.isEmpty()) {
        return;
      }
      RaftConfiguration members = division.getRaftConf();
      round = new Round(waiting, appenders.values(), members, division.getId());
      waiting = new ArrayList<>();
      current = round;
      // Prefer recent responders, which skips members that are down or installing a snapshot.
      targets =
          idleAppenders()
              .sorted(LATEST_REPLY_FIRST)
              // The leader plus half of the members is a quorum.
              .limit(members.getCurrentPeers().size() / 2)
              .toList();
    }
    targets.forEach(LogAppender::triggerHeartbeat);
    Timers.schedule(() -> onSlowRound(round), FAN_OUT_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    round.result.thenAccept(confirmed -> finishRound(round, confirmed));

    if (round.firstCallIds.isEmpty()) {
      round.result.complete(false);
    }
  }

  /// Extends an unfinished round to all followers. Its timeout starts only now, which saves most
  /// rounds a timer.
  private void onSlowRound(Round round) {
    if (round.result.isDone()) {
      return;
    }
    Timers.completeOnTimeout(
        round.result, false, division.properties().maxRpcTimeoutMs(), TimeUnit.MILLISECONDS);
    fanOut(round);
  }

  @GuardedBy("this")
  private Stream<PatchedAppender> idleAppenders() {
    return appenders.values().stream()
        .filter(appender -> !appender.heartbeats().isHeartbeatPending());
  }

  private void fanOut(Round round) {
    List<PatchedAppender> others;
    synchronized (this) {
      if (current != round) {
        return;
      }
      others = idleAppenders().filter(round::needsHeartbeat).toList();
    }
    others.forEach(LogAppender::triggerHeartbeat);
  }

  /// Completes the reads in arrival order.
  private void finishRound(Round round, boolean confirmed) {
    List<CompletableFuture<Boolean>> reads = new ArrayList<>(round.reads);
    synchronized (this) {
      current = null;
      if (!confirmed) {
        reads.addAll(waiting);
        waiting = new ArrayList<>();
      }
    }
    startRound();
    reads.forEach(read -> read.complete(confirmed));
  }

  /// Called for every follower reply, except those that carry a higher term.
  private void onReply(LogAppender appender, AppendEntriesReplyProto reply) {
    Round round;
    boolean isSuccess;
    boolean isComplete;
    boolean needsHeartbeat;
    synchronized (this) {
      PatchedAppender registered = appenders.get(appender.getFollowerId());
      if (registered != appender) {
        return;
      }
      registered.onReply(reply);
      round = current;
      if (round == null) {
        return;
      }
      isSuccess = reply.getResult() == AppendResult.SUCCESS;
      isComplete = isSuccess && round.recordAck(registered, reply.getServerReply().getCallId());
      needsHeartbeat = !isComplete && round.needsHeartbeat(registered);
    }
    if (isComplete) {
      round.result.complete(true);
    } else if (needsHeartbeat) {
      appender.triggerHeartbeat();
    } else if (!isSuccess) {
      fanOut(round);
    }
  }

  /// Ratis stops a single appender to replace it, and all of them when the term ends. Once none is
  /// left, the current round cannot succeed.
  private void onStop(LogAppender appender) {
    Round round;
    synchronized (this) {
      appenders.remove(appender.getFollowerId(), appender);
      if (!appenders.isEmpty()) {
        return;
      }
      round = current;
    }
    if (round != null) {
      round.result.complete(false);
    }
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

  /// One round of heartbeats. All but `result` is guarded by the [Leadership] lock.
  private static final class Round {
    private final CompletableFuture<Boolean> result = new CompletableFuture<>();
    private final List<CompletableFuture<Boolean>> reads;

    /// For each appender, the first call ID sent after the reads arrived. An appender that is
    /// missing from the map was created later, so all of its calls count.
    private final Map<PatchedAppender, Long> firstCallIds = new HashMap<>();

    private final Set<RaftPeerId> confirmedBy = new HashSet<>();
    private final RaftConfiguration members;

    Round(
        List<CompletableFuture<Boolean>> reads,
        Collection<PatchedAppender> appenders,
        RaftConfiguration members,
        RaftPeerId leader) {
      this.reads = reads;
      this.members = members;
      appenders.forEach(appender -> firstCallIds.put(appender, appender.getCallId()));
      confirmedBy.add(leader);
    }

    boolean recordAck(PatchedAppender appender, long callId) {
      return callId >= firstCallId(appender)
          && confirmedBy.add(appender.getFollowerId())
          && isQuorum(confirmedBy, members);
    }

    /// Whether this follower has yet to be sent a heartbeat in this round. Ratis can drop a
    /// heartbeat trigger while it is sending entries, so this is checked again on each reply.
    boolean needsHeartbeat(PatchedAppender appender) {
      return !confirmedBy.contains(appender.getFollowerId())
          && !appender.heartbeats().hasSentSince(firstCallId(appender));
    }

    private long firstCallId(PatchedAppender appender) {
      return firstCallIds.getOrDefault(appender, 0L);
    }
  }
}
