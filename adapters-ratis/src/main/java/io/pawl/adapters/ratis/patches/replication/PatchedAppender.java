// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.log.CorruptSourcePatch;
import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.snapshot.BlockingTransferPatch;
import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import io.pawl.adapters.ratis.patches.updater.LostWakeupPatch;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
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
import org.jspecify.annotations.Nullable;

/// Replicates the log to one follower in place of Ratis' appender, and passes its calls through the
/// patches.
///
/// The superclass runs a loop on the appender's own thread, whose steps this class overrides:
///
/// 1. [#shouldSendAppendEntries] decides whether a request is due.
/// 2. [#shouldInstallSnapshot] checks whether the follower needs a snapshot.
/// 3. [#newAppendEntriesRequest] builds the request. One without entries is a heartbeat.
/// 4. The thread sleeps for [#getWaitTimeMs], or until it is signaled.
///
/// Replies arrive on other threads, and [Leadership] passes them to [#onReply].
final class PatchedAppender extends GrpcLogAppender {
  /// Ratis can ask for no sleep although it has nothing to send, and would then spin. That happens
  /// while an up-to-date follower is disconnected.
  private static final long MIN_IDLE_WAIT_MILLIS = 1;

  /// Wakes the appender's thread.
  private final LostWakeupPatch lostWakeup = new LostWakeupPatch("appender");

  /// Replaces the connection, when the watchdog or a snapshot transfer finds it dead.
  private final DeadConnectionPatch deadConnection = new DeadConnectionPatch(getServerRpc());

  /// Reports corruption in the leader's own files.
  private final CorruptSourcePatch corruptSource;

  /// Sends snapshots on another thread.
  private final BlockingTransferPatch blockingTransfer;

  /// Tracks and limits the entries in flight.
  private final SlowLinkPatch slowLink;

  /// Resends entries whose acknowledgement was lost.
  private final LostAckPatch lostAck;

  /// Decides when to announce a new commit index.
  private final LateCommitPatch lateCommit;

  private final BatchDelay batchDelay;
  private final ConnectionWatchdog watchdog;
  private final HeartbeatTracker heartbeats = new HeartbeatTracker();
  private final Consumer<LogAppender> onStop;

  /// Whether the follower needs a snapshot, and gets only heartbeats until it has installed it.
  private volatile boolean awaitsSnapshot;

  /// Creates an appender that calls `onStop` once it has stopped sending.
  PatchedAppender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      Consumer<LogAppender> onStop) {
    super(server, state, follower);
    int replyTimeoutMillis = server.properties().minRpcTimeoutMs();
    RaftProperties properties = server.getRaftServer().getProperties();
    TimeDuration timeout = GrpcConfigKeys.Server.installSnapshotRequestTimeout(properties);
    Duration transferTimeout = Duration.ofMillis(timeout.toLong(TimeUnit.MILLISECONDS));

    this.corruptSource = new CorruptSourcePatch(server.getStateMachine());
    this.blockingTransfer =
        new BlockingTransferPatch(this, corruptSource, deadConnection, transferTimeout);
    this.slowLink = new SlowLinkPatch(transferTimeout);
    this.lostAck = new LostAckPatch(follower, replyTimeoutMillis);
    this.lateCommit = new LateCommitPatch(properties);
    this.batchDelay = new BatchDelay(slowLink);
    this.watchdog = new ConnectionWatchdog(this, slowLink, deadConnection, replyTimeoutMillis);
    this.onStop = onStop;
  }

  /// Unwraps the patched services, because the superclass needs Ratis' own class. Must not use the
  /// fields of this class, because the superclass constructor calls it.
  @Override
  public GrpcServicesImpl getServerRpc() {
    return (GrpcServicesImpl) Interceptor.unwrap(getServer().getRaftServer().getServerRpc());
  }

  @Override
  public void run() throws IOException {
    watchdog.watch();
    try (blockingTransfer) {
      super.run();
    }
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    CompletableFuture<LifeCycle.State> stopped = super.stopAsync();
    onStop.accept(this);
    return stopped;
  }

  // Step 1: is a request due?

  @Override
  public boolean shouldSendAppendEntries() {
    return batchDelay.millisLeft() > 0 ? isHeartbeatDue() : super.shouldSendAppendEntries();
  }

  /// Returns whether there are entries that may be sent.
  @Override
  public boolean hasAppendEntries() {
    return !mustHoldEntries() && super.hasAppendEntries();
  }

  private boolean mustHoldEntries() {
    return awaitsSnapshot || slowLink.isWindowFull();
  }

  /// Returns whether entries are in flight. Ratis then omits the previous entry from heartbeats,
  /// because the follower may not have received it yet.
  @Override
  public boolean hasPendingDataRequests() {
    return slowLink.hasEntriesInFlight();
  }

  /// Whether no entries are in flight, and none may be sent.
  private boolean isIdle() {
    return !hasPendingDataRequests() && !hasAppendEntries();
  }

  private boolean isHeartbeatDue() {
    return getHeartbeatWaitTimeMs() <= 0;
  }

  /// Brings the next heartbeat forward if it has a new commit index to announce. That requires an
  /// idle appender, because a follower commits nothing on a heartbeat that omits the previous
  /// entry.
  @Override
  public long getHeartbeatWaitTimeMs() {
    long usualMillis = super.getHeartbeatWaitTimeMs();
    boolean hasNewCommit = !lateCommit.hasSent(getRaftLog().getLastCommittedIndex());
    return hasNewCommit && !awaitsSnapshot && isIdle()
        ? Math.min(usualMillis, lateCommit.millisLeft(batchDelay.lastEntriesSentAt()))
        : usualMillis;
  }

  // Step 2: does the follower need a snapshot?

  /// Starts or finishes a snapshot transfer, because Ratis has no other hook for that. Always
  /// returns null, so that Ratis sends no snapshot itself.
  @Override
  public @Nullable SnapshotInfo shouldInstallSnapshot() {
    awaitsSnapshot = blockingTransfer.advance();
    return null;
  }

  // Step 3: build the request.

  /// Builds the next request and records it as sent, or returns null if there is nothing to send
  /// yet. Ratis goes on despite step 1 while the follower's commit index lags, so this method
  /// checks again whether the entries must wait.
  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    recoverFromLostRequests();
    boolean holdsEntries = mustHoldEntries();
    boolean needsHeartbeat = heartbeat || isHeartbeatDue();
    if (!needsHeartbeat && (holdsEntries || batchDelay.millisLeft() > 0)) {
      return null;
    }
    long commitIndex = getRaftLog().getLastCommittedIndex();
    boolean wasIdle = isIdle();
    AppendEntriesRequestProto request = buildRequest(callId, heartbeat || holdsEntries);
    if (request == null) {
      return null;
    }
    recordSent(callId, request);
    AppendEntriesRequestProto limited = UnmatchedCommitPatch.limitCommit(request);
    // An idle appender counts the commit index as announced even if it was limited, because another
    // heartbeat would be limited in the same way.
    lateCommit.onSent(wasIdle ? commitIndex : limited.getLeaderCommit());
    return limited;
  }

  private void recoverFromLostRequests() {
    // Ratis drops a failed stream without reporting it. The next request opens a new one.
    boolean hasNoStream = RatisField.APPEND_STREAM.get(this) == null;
    if (hasNoStream) {
      slowLink.forgetRequests();
    }
    if (!hasPendingDataRequests()) {
      lostAck.rewindIfOverdue();
    }
  }

  private @Nullable AppendEntriesRequestProto buildRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    try {
      return super.newAppendEntriesRequest(callId, heartbeat);
    } catch (RaftLogIOException e) {
      corruptSource.onLogReadFailure(e, StoredLog.of(getServer()));
      throw e;
    }
  }

  private void recordSent(long callId, AppendEntriesRequestProto request) {
    if (request.getEntriesCount() > 0) {
      batchDelay.onEntriesSent();
      slowLink.onSent(callId, request.getSerializedSize(), System.nanoTime());
      lostAck.onSent(request.getEntries(0).getIndex());
    } else {
      heartbeats.onHeartbeatSent(callId);
    }
  }

  // Step 4: sleep.

  @Override
  public long getWaitTimeMs() {
    long batchMillis = batchDelay.millisLeft();
    if (batchMillis > 0) {
      return Math.min(batchMillis, Math.max(MIN_IDLE_WAIT_MILLIS, getHeartbeatWaitTimeMs()));
    }
    return hasAppendEntries()
        ? super.getWaitTimeMs()
        : Math.max(MIN_IDLE_WAIT_MILLIS, super.getWaitTimeMs());
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return lostWakeup;
  }

  // Calls from other threads.

  /// Records a reply. The caller holds the [Leadership] lock.
  void onReply(AppendEntriesReplyProto reply) {
    long callId = reply.getServerReply().getCallId();
    long now = System.nanoTime();
    heartbeats.onReply(callId, now);
    deadConnection.onResponse(getFollowerId());
    if (!reply.getIsHearbeat()) {
      slowLink.onReply(callId, now);
    }
    UncountedEntriesPatch.onReply(getFollower(), reply);
  }

  /// Ratis calls this when the follower has rejected entries, to find where to continue.
  @Override
  protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
    long next = super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    lostAck.onRejected(next);
    return next;
  }

  /// Sends this commit index without delay. The caller holds the [Leadership] lock.
  void announceCommit(long index) {
    lateCommit.expedite(index);
    if (!lateCommit.hasSent(index)) {
      notifyLogAppender();
    }
  }

  HeartbeatTracker heartbeats() {
    return heartbeats;
  }
}
