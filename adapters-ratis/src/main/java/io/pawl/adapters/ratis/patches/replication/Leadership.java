// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.ports.support.Timers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/// One term in which this member is the leader. It keeps the term's appenders, one per follower,
/// and uses them to [confirm][#confirm] for [StaleReadPatch] that this member still leads.
///
/// A confirmation takes a [HeartbeatRound]. Only one round runs at a time, and the reads that
/// arrive meanwhile share the next one. A round first sends heartbeats to just enough followers for
/// a quorum. It *fans out* to the others only if one of those is slow or rejects a request.
///
/// Methods decide under this object's lock, and trigger heartbeats and complete reads after
/// releasing it.
final class Leadership {
  /// How long a round waits before it fans out. Exceeds a typical LAN round trip.
  private static final long FAN_OUT_DELAY_MILLIS = 5;

  private static final Comparator<PatchedAppender> LATEST_REPLY_FIRST =
      Comparator.<PatchedAppender>comparingLong(appender -> appender.heartbeats().lastReplyNanos())
          .reversed();

  private final RaftServer.Division division;
  private final LeaderState state;
  private final Timestamp startedAt = Timestamp.currentTime();

  /// Every follower of this term, including those whose appender has stopped.
  private final Map<RaftPeerId, FollowerInfo> followers = new ConcurrentHashMap<>();

  /// The appenders that are running.
  @GuardedBy("this")
  private final Map<RaftPeerId, PatchedAppender> appenders = new HashMap<>();

  /// Reads that arrived after the current round started.
  @GuardedBy("this")
  private List<CompletableFuture<Boolean>> queuedReads = new ArrayList<>();

  @GuardedBy("this")
  private @Nullable HeartbeatRound currentRound;

  Leadership(RaftServer.Division division, LeaderState state) {
    this.division = division;
    this.state = state;
  }

  @SuppressWarnings("ReferenceEquality") // Ratis creates a state for each term that it leads.
  boolean belongsTo(LeaderState other) {
    return state == other;
  }

  /// Creates an appender for a follower, replacing any previous one.
  synchronized LogAppender newAppender(FollowerInfo follower) {
    PatchedAppender appender =
        new PatchedAppender(
            division,
            new PatchedLeaderState(state, this::onReply, this::onFailure),
            follower,
            this::onStop);
    appenders.put(follower.getId(), appender);
    followers.put(follower.getId(), follower);
    return appender;
  }

  private void onFailure(LogAppender failed) {
    FailedAppenderPatch.replaceLater(state, failed, () -> appenderOf(failed.getFollower()));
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
  CompletableFuture<Boolean> confirm() {
    CompletableFuture<Boolean> read = new CompletableFuture<>();
    synchronized (this) {
      if (appenders.isEmpty()) {
        return CompletableFuture.completedFuture(false);
      }
      queuedReads.add(read);
    }
    startRound();
    return read;
  }

  /// Starts a round for the queued reads, unless one is running.
  private void startRound() {
    HeartbeatRound round;
    List<PatchedAppender> targets;
    synchronized (this) {
      if (currentRound != null || queuedReads.isEmpty()) {
        return;
      }
      RaftConfiguration members = division.getRaftConf();
      round = new HeartbeatRound(queuedReads, appenders.values(), members, division.getId());
      queuedReads = new ArrayList<>();
      currentRound = round;
      // Prefer recent responders, which skips members that are down or installing a snapshot.
      targets =
          appendersWithoutPendingHeartbeat()
              .sorted(LATEST_REPLY_FIRST)
              // The leader plus half of the members is a quorum.
              .limit(members.getCurrentPeers().size() / 2)
              .toList();
    }
    targets.forEach(LogAppender::triggerHeartbeat);
    Timers.schedule(() -> onSlowRound(round), FAN_OUT_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    round.result().thenAccept(confirmed -> finishRound(round, confirmed));

    if (round.startedWithoutAppenders()) {
      round.result().complete(false);
    }
  }

  /// Fans out an unfinished round. Its timeout starts only now, which saves most rounds a timer.
  private void onSlowRound(HeartbeatRound round) {
    if (round.result().isDone()) {
      return;
    }
    Timers.completeOnTimeout(
        round.result(), false, division.properties().maxRpcTimeoutMs(), TimeUnit.MILLISECONDS);
    fanOut(round);
  }

  @GuardedBy("this")
  private Stream<PatchedAppender> appendersWithoutPendingHeartbeat() {
    return appenders.values().stream()
        .filter(appender -> !appender.heartbeats().isHeartbeatPending());
  }

  private void fanOut(HeartbeatRound round) {
    List<PatchedAppender> others;
    synchronized (this) {
      if (currentRound != round) {
        return;
      }
      others = appendersWithoutPendingHeartbeat().filter(round::needsHeartbeat).toList();
    }
    others.forEach(LogAppender::triggerHeartbeat);
  }

  /// Starts the next round, and completes this round's reads in arrival order. A failed round also
  /// fails the queued reads.
  private void finishRound(HeartbeatRound round, boolean confirmed) {
    List<CompletableFuture<Boolean>> reads = new ArrayList<>(round.reads());
    synchronized (this) {
      currentRound = null;
      if (!confirmed) {
        reads.addAll(queuedReads);
        queuedReads = new ArrayList<>();
      }
    }
    startRound();
    reads.forEach(read -> read.complete(confirmed));
  }

  /// Passes a reply to its appender, and counts it in the current round. Called for every reply,
  /// except those that carry a higher term.
  private void onReply(LogAppender appender, AppendEntriesReplyProto reply) {
    HeartbeatRound round;
    boolean isSuccess;
    boolean hasQuorum;
    boolean needsHeartbeat;
    synchronized (this) {
      PatchedAppender registered = appenders.get(appender.getFollowerId());
      if (registered != appender) {
        return; // The appender has been stopped or replaced.
      }
      registered.onReply(reply);
      round = currentRound;
      if (round == null) {
        return;
      }
      isSuccess = reply.getResult() == AppendResult.SUCCESS;
      hasQuorum = isSuccess && round.recordAck(registered, reply.getServerReply().getCallId());
      needsHeartbeat = !hasQuorum && round.needsHeartbeat(registered);
    }
    if (hasQuorum) {
      round.result().complete(true);
    } else if (needsHeartbeat) {
      // Ratis can drop a trigger while it is sending entries, so each reply repeats the trigger.
      appender.triggerHeartbeat();
    } else if (!isSuccess) {
      fanOut(round);
    }
  }

  /// Ratis stops a single appender to replace it, and all of them when the term ends. Once none is
  /// left, the current round cannot succeed.
  private void onStop(LogAppender appender) {
    HeartbeatRound round;
    synchronized (this) {
      appenders.remove(appender.getFollowerId(), appender);
      if (!appenders.isEmpty()) {
        return;
      }
      round = currentRound;
    }
    if (round != null) {
      round.result().complete(false);
    }
  }
}
