// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.log.CorruptSourcePatch;
import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.snapshot.BlockingTransferPatch;
import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import io.pawl.adapters.ratis.patches.updater.LostWakeupPatch;
import io.pawl.adapters.ratis.timing.SharedTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/// Replicates the log to one follower in place of Ratis' appender. It passes its calls through the
/// patches in its fields, and tracks heartbeats for [Leadership]. It also has three patches of its
/// own:
///
/// - It sends immediately if no request is in flight. Otherwise it batches entries until the reply
///   arrives, for at most 5 ms, so that they share a request and an fsync. Ratis waits a fixed time
///   between requests, which is too long for one entry and too short for many.
/// - It does not spin while an up-to-date follower is disconnected: see [#getWaitTimeMs].
/// - It counts a follower's committed entries as replicated: see [#onReply].
final class PatchedAppender extends GrpcLogAppender {
  private static final long MAX_BATCH_DELAY_MILLIS = 5;

  private static final long TIMEOUTS_BEFORE_RECONNECT = 5;
  private static final Executor AFTER_A_SECOND = SharedTimer.after(Duration.ofSeconds(1));

  private final int replyTimeoutMillis;
  private final Consumer<LogAppender> onStop;
  private final CorruptSourcePatch source;
  private final LostWakeupPatch signal = new LostWakeupPatch("appender");
  private final DeadConnectionPatch reconnector = new DeadConnectionPatch(getServerRpc());
  private final BlockingTransferPatch snapshots;
  private final SlowLinkPatch window;
  private final LostAckPatch resends;
  private final LateCommitPatch announcements;

  /// Whether the follower needs a snapshot, and gets only heartbeats until it has installed it.
  private volatile boolean awaitsSnapshot;

  /// When entries were last sent. Heartbeats do not count, because every read may cause one.
  private volatile Timestamp lastEntriesSentAt = Timestamp.currentTime();

  /// The call ID of the last heartbeat. Call IDs start at 0.
  private volatile long lastHeartbeatCallId = -1;

  /// The highest call ID that has received a reply.
  private volatile long lastReplyCallId = -1;

  /// When the last reply arrived, or when this appender was created if none has.
  private volatile long lastReplyNanos = System.nanoTime();

  /// Creates an appender that calls `onStop` once it has stopped sending.
  PatchedAppender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      Consumer<LogAppender> onStop) {
    super(server, state, follower);
    this.replyTimeoutMillis = server.properties().minRpcTimeoutMs();
    this.onStop = onStop;
    this.source = new CorruptSourcePatch(server.getStateMachine());
    RaftProperties properties = server.getRaftServer().getProperties();
    TimeDuration timeout = GrpcConfigKeys.Server.installSnapshotRequestTimeout(properties);
    Duration transferTimeout = Duration.ofMillis(timeout.toLong(TimeUnit.MILLISECONDS));
    this.snapshots = new BlockingTransferPatch(this, source, reconnector, transferTimeout);
    this.window = new SlowLinkPatch(transferTimeout);
    this.resends = new LostAckPatch(follower, replyTimeoutMillis);
    this.announcements = new LateCommitPatch(properties);
  }

  /// Must not use the fields of this class, because the superclass constructor calls it.
  @Override
  public GrpcServicesImpl getServerRpc() {
    return (GrpcServicesImpl) Interceptor.unwrap(getServer().getRaftServer().getServerRpc());
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    CompletableFuture<LifeCycle.State> stopped = super.stopAsync();
    onStop.accept(this);
    return stopped;
  }

  @Override
  public void run() throws IOException {
    watchConnection();
    try (snapshots) {
      super.run();
    }
  }

  /// Ratis calls this before each request. It always returns null, so Ratis sends no snapshot.
  @Override
  public @Nullable SnapshotInfo shouldInstallSnapshot() {
    awaitsSnapshot = snapshots.advance();
    return null;
  }

  @Override
  public boolean hasAppendEntries() {
    return !mustHoldEntries() && super.hasAppendEntries();
  }

  private boolean mustHoldEntries() {
    return awaitsSnapshot || window.isFull();
  }

  /// Returns whether entries are in flight. Ratis then omits the previous entry from heartbeats,
  /// because the follower may not have received it yet.
  @Override
  public boolean hasPendingDataRequests() {
    return !window.isEmpty();
  }

  /// Reconnects if the follower has stopped responding. Runs on a timer, because a dead connection
  /// can block the appender's own thread.
  private void watchConnection() {
    if (isRunning()) {
      reconnectIfUnresponsive();
      AFTER_A_SECOND.execute(this::watchConnection);
    }
  }

  private void reconnectIfUnresponsive() {
    long silenceMillis = getFollower().getLastRpcResponseTime().elapsedTimeMs();
    // Heartbeats use another connection, so they do not reveal that the one for entries is dead.
    if (silenceMillis > TIMEOUTS_BEFORE_RECONNECT * replyTimeoutMillis
        || window.expire(System.nanoTime())) {
      reconnector.reconnect(getFollowerId());
    }
  }

  long lastHeartbeatCallId() {
    return lastHeartbeatCallId;
  }

  long lastReplyNanos() {
    return lastReplyNanos;
  }

  /// Whether a heartbeat is in flight. A lost one counts until a later request gets a reply.
  boolean isHeartbeatPending() {
    return lastHeartbeatCallId > lastReplyCallId;
  }

  /// Records a reply. The caller holds the [Leadership] lock.
  ///
  /// A follower rejects entries that it has already committed, and Ratis does not count those as
  /// replicated. Without the match index update, a node that retries a failed join would never
  /// catch up unless more entries followed. Only a rejection has the follower's own commit index. A
  /// successful reply may echo the leader's, and so cover entries that the follower has not synced.
  void onReply(AppendEntriesReplyProto reply) {
    lastReplyCallId = Math.max(lastReplyCallId, reply.getServerReply().getCallId());
    lastReplyNanos = System.nanoTime();
    reconnector.onResponse(getFollowerId());
    if (!reply.getIsHearbeat()) {
      window.onReply(reply.getServerReply().getCallId(), lastReplyNanos);
    }
    if (reply.getResult() == AppendResult.INCONSISTENCY) {
      getFollower().updateMatchIndex(reply.getFollowerCommit());
    }
  }

  @Override
  protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
    long next = super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    resends.onRejected(next);
    return next;
  }

  private long batchingMillisLeft() {
    return hasPendingDataRequests()
        ? MAX_BATCH_DELAY_MILLIS - lastEntriesSentAt.elapsedTimeMs()
        : 0;
  }

  /// Sends this commit index without delay. The caller holds the [Leadership] lock.
  void announceCommit(long index) {
    announcements.expedite(index);
    if (!announcements.hasSent(index)) {
      notifyLogAppender();
    }
  }

  /// Returns the time until a heartbeat must carry the new commit index. Heartbeats cannot carry it
  /// while entries are unacknowledged.
  private long announcementMillisLeft() {
    return announcements.hasSent(getRaftLog().getLastCommittedIndex())
            || awaitsSnapshot
            || hasPendingDataRequests()
            || hasAppendEntries()
        ? Long.MAX_VALUE
        : announcements.millisLeft(lastEntriesSentAt);
  }

  @Override
  public long getHeartbeatWaitTimeMs() {
    return Math.min(super.getHeartbeatWaitTimeMs(), announcementMillisLeft());
  }

  private boolean isHeartbeatDue() {
    return getHeartbeatWaitTimeMs() <= 0;
  }

  @Override
  public boolean shouldSendAppendEntries() {
    return batchingMillisLeft() > 0 ? isHeartbeatDue() : super.shouldSendAppendEntries();
  }

  /// Returns how long to sleep unless signaled. Ratis can return zero with nothing to send, and
  /// would then spin, so the minimum in that case is 1 ms.
  @Override
  public long getWaitTimeMs() {
    long batchingMillis = batchingMillisLeft();
    if (batchingMillis > 0) {
      return Math.min(batchingMillis, Math.max(1, getHeartbeatWaitTimeMs()));
    }
    return hasAppendEntries() ? super.getWaitTimeMs() : Math.max(1, super.getWaitTimeMs());
  }

  /// Returns null if there is nothing to send yet.
  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (RatisField.APPEND_STREAM.get(this) == null) {
      // Ratis has dropped a failed stream without reporting it. The next request opens a new one,
      // and earlier requests may have been lost.
      window.clear();
    }
    if (!hasPendingDataRequests()) {
      resends.rewindIfOverdue();
    }
    boolean holdsEntries = mustHoldEntries();
    // Ratis also calls this method when the follower lacks only the latest commit index.
    if (!heartbeat && !isHeartbeatDue() && (holdsEntries || batchingMillisLeft() > 0)) {
      return null;
    }
    long committed = getRaftLog().getLastCommittedIndex();
    boolean isCaughtUp = !hasPendingDataRequests() && !hasAppendEntries();
    AppendEntriesRequestProto request;
    try {
      request = super.newAppendEntriesRequest(callId, heartbeat || holdsEntries);
    } catch (RaftLogIOException e) {
      source.onReadFailure(e, StoredLog.of(getServer()));
      throw e;
    }
    if (request == null) {
      return null;
    }
    if (request.getEntriesCount() > 0) {
      lastEntriesSentAt = Timestamp.currentTime();
      window.onSent(callId, request.getSerializedSize(), System.nanoTime());
      resends.onSent(request.getEntries(0).getIndex());
    } else {
      lastHeartbeatCallId = callId;
    }
    AppendEntriesRequestProto limited = UnmatchedCommitPatch.limitCommit(request);
    // If the follower is caught up, another heartbeat would tell it nothing new.
    announcements.onSent(isCaughtUp ? committed : limited.getLeaderCommit());
    return limited;
  }
}
