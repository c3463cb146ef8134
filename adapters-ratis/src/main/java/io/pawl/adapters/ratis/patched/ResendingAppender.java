// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log to one follower. It corrects eight faults of the appender of Ratis 3.3.0 (ADR
 * 0014):
 *
 * <ul>
 *   <li>Ratis does not send again after a lost connection or a timeout. It learns from the next
 *       entry whether the last one arrived, but there may be no next entry for a long time: clients
 *       wait for the last one. This appender sends again.
 *   <li>Ratis waits a fixed time between two requests. That is too long for a single entry and too
 *       short for many. This appender sends at once if no request is pending. Otherwise it collects
 *       entries until the reply, for at most 5 ms, so that they share a request and a sync.
 *   <li>Ratis sends requests to an unreachable follower without a pause, if the follower has all
 *       entries. This appender waits between them.
 *   <li>Ratis lets a follower commit one entry more than a request proves: see {@link
 *       #limitCommit}.
 *   <li>Ratis keeps what it has sent of a snapshot in memory: see {@link SnapshotRequests}.
 *   <li>Ratis can miss the signal that there is something to send: see {@link Signal}.
 *   <li>Ratis forgets that a follower has what it refuses because it has committed it already. If
 *       nothing follows, a node that begins to join for the second time never becomes a member.
 *   <li>Ratis tells a follower of a commit only with the next entry or regular heartbeat, and reads
 *       on that follower wait for it: see {@link #announcementMillisLeft}.
 * </ul>
 *
 * <p>It also reports its heartbeats and its end to {@link Leadership}.
 *
 * <p>Remove each correction when Ratis no longer has the fault.
 */
final class ResendingAppender extends GrpcLogAppender {
  private static final long COLLECTING_MILLIS_MAX = 5;

  private final int replyTimeoutMillis;
  private final Consumer<LogAppender> whenStopped;
  private final Signal signal = new Signal();

  /** When entries were last sent. Heartbeats do not count, because every read may cause one. */
  private volatile Timestamp sent = Timestamp.currentTime();

  /** The first entry to send again if there is no reply. */
  private volatile long resendFrom = Long.MAX_VALUE;

  /** The call of the last heartbeat. Ratis counts calls from 0. */
  private volatile long lastHeartbeat = -1;

  /** The highest call with a reply. */
  private volatile long lastReply = -1;

  /** When the last reply arrived; before the first one, when this appender began. */
  private volatile long lastReplyNanos = System.nanoTime();

  /** The highest commit index that was sent. If it was lost, a regular heartbeat repeats it. */
  private volatile long announcedCommit = RaftLog.INVALID_LOG_INDEX;

  /** The highest commit index that a read on the follower waits for. */
  private volatile long awaitedCommit = RaftLog.INVALID_LOG_INDEX;

  /** {@code whenStopped} is called when this appender sends nothing more. */
  ResendingAppender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      Consumer<LogAppender> whenStopped) {
    super(server, state, follower);
    this.replyTimeoutMillis = server.properties().minRpcTimeoutMs();
    this.whenStopped = whenStopped;
  }

  /** The constructor of the superclass calls this method. */
  @Override
  public GrpcServicesImpl getServerRpc() {
    return CandidateRpc.unwrapped(getServer().getRaftServer().getServerRpc());
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    CompletableFuture<LifeCycle.State> end = super.stopAsync();
    whenStopped.accept(this);
    return end;
  }

  long lastHeartbeat() {
    return lastHeartbeat;
  }

  long lastReplyNanos() {
    return lastReplyNanos;
  }

  /** Whether a heartbeat has no reply yet. After a lost reply, this is true until a later one. */
  boolean isHeartbeatPending() {
    return lastHeartbeat > lastReply;
  }

  /** Called for each reply of the follower. {@link Leadership} holds its lock meanwhile. */
  void replied(AppendEntriesReplyProto reply) {
    lastReply = Math.max(lastReply, reply.getServerReply().getCallId());
    lastReplyNanos = System.nanoTime();
    getFollower().updateMatchIndex(reply.getFollowerCommit());
  }

  @Override
  protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
    resendFrom = super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    return resendFrom;
  }

  /**
   * Goes back to the first entry that was sent and not acknowledged, if no reply can come any more.
   * Entries that a new leader only assumes the follower to have were not sent, so they are not sent
   * again.
   */
  private void resendUnanswered() {
    FollowerInfo follower = getFollower();
    long next = Math.max(follower.getMatchIndex() + 1, resendFrom);
    if (next < follower.getNextIndex()
        && !hasPendingDataRequests()
        && sent.elapsedTimeMs() > replyTimeoutMillis) {
      sent = Timestamp.currentTime();
      follower.setNextIndex(next);
    }
  }

  private long collectingMillisLeft() {
    return hasPendingDataRequests() ? COLLECTING_MILLIS_MAX - sent.elapsedTimeMs() : 0;
  }

  /** Called when a read on the follower needs this index. {@link Leadership} holds its lock. */
  void announceCommit(long index) {
    awaitedCommit = Math.max(awaitedCommit, index);
    if (index > announcedCommit) {
      notifyLogAppender();
    }
  }

  /**
   * How long until a heartbeat must carry the commit index: not at all if a read waits for it, and
   * otherwise briefly, because under load the next entry carries it for free. A heartbeat cannot
   * carry it while entries are unacknowledged.
   */
  private long announcementMillisLeft() {
    if (getRaftLog().getLastCommittedIndex() <= announcedCommit
        || hasPendingDataRequests()
        || hasAppendEntries()) {
      return Long.MAX_VALUE;
    }
    return awaitedCommit > announcedCommit ? 0 : COLLECTING_MILLIS_MAX - sent.elapsedTimeMs();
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
    return collectingMillisLeft() > 0 ? isHeartbeatDue() : super.shouldSendAppendEntries();
  }

  /** How long to wait for the next event. A reply ends the wait early. */
  @Override
  public long getWaitTimeMs() {
    long collecting = collectingMillisLeft();
    if (collecting > 0) {
      return Math.min(collecting, Math.max(1, getHeartbeatWaitTimeMs()));
    }
    return hasAppendEntries() ? super.getWaitTimeMs() : Math.max(1, super.getWaitTimeMs());
  }

  /** Returns null if there is nothing to send yet. */
  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    resendUnanswered();
    // Ratis also calls this method when the follower lacks only the latest commit index.
    if (!heartbeat && !isHeartbeatDue() && collectingMillisLeft() > 0) {
      return null;
    }
    long committed = getRaftLog().getLastCommittedIndex();
    boolean isCaughtUp = !hasPendingDataRequests() && !hasAppendEntries();
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
    if (request == null) {
      return null;
    }
    if (request.getEntriesCount() > 0) {
      sent = Timestamp.currentTime();
      resendFrom = Math.min(resendFrom, request.getEntries(0).getIndex());
    } else {
      lastHeartbeat = callId;
    }
    AppendEntriesRequestProto limited = limitCommit(request);
    // No later heartbeat could tell a follower that is caught up more, so do not send another.
    announcedCommit = Math.max(announcedCommit, isCaughtUp ? committed : limited.getLeaderCommit());
    return limited;
  }

  @Override
  public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
      String requestId, SnapshotInfo snapshot) {
    Iterable<InstallSnapshotRequestProto> requests =
        super.newInstallSnapshotRequests(requestId, snapshot);
    int pendingMax =
        GrpcConfigKeys.Server.installSnapshotRequestElementLimit(
            getServer().getRaftServer().getProperties());
    return () -> new SnapshotRequests(requests.iterator(), pendingMax);
  }

  /**
   * Limits the commit index of a request that does not name the entry before it. Such a request
   * proves only the entries in it. But the follower of Ratis would also commit the entry before
   * them, which may be from another leader.
   */
  static AppendEntriesRequestProto limitCommit(AppendEntriesRequestProto request) {
    int count = request.getEntriesCount();
    long proven = count == 0 ? RaftLog.INVALID_LOG_INDEX : request.getEntries(count - 1).getIndex();
    return request.hasPreviousLog() || request.getLeaderCommit() <= proven
        ? request
        : request.toBuilder().setLeaderCommit(proven).build();
  }

  /**
   * Wakes the appender. With Ratis' own signal, one that comes just before the wait is lost, and a
   * read or a write then waits for the next regular heartbeat.
   */
  static final class Signal extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    Signal() {
      super("appender");
    }

    @Override
    public void signal() {
      signals.release();
    }

    /** Returns whether there was a signal since the last wait. */
    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
      boolean isSignalled = signals.tryAcquire(time, unit);
      signals.drainPermits();
      return isSignalled;
    }
  }
}
