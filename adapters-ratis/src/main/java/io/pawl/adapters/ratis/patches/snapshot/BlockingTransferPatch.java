// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.adapters.ratis.authentication.Authenticator;
import io.pawl.adapters.ratis.patches.log.CorruptSourcePatch;
import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends snapshots to one follower, in place of Ratis' sender and in the same format.
///
/// Ratis sends a snapshot on the *appender*, the leader's thread that replicates to the follower,
/// and sends no heartbeats meanwhile. Here, a transfer runs on its own thread while the appender
/// continues with heartbeats. The follower therefore counts as alive for as long as it responds,
/// however long the transfer takes.
///
/// Only the appender's thread may call this class.
public final class BlockingTransferPatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BlockingTransferPatch.class);
  private static final long RETRY_DELAY_MILLIS = 1_000;

  private final GrpcLogAppender appender;
  private final RaftServer.Division server;
  private final FollowerInfo follower;
  private final CorruptSourcePatch corruptSource;
  private final DeadConnectionPatch deadConnection;

  /// The term in which this member leads. It must not send chunks in any later term.
  private final long term;

  /// A transfer starts only if the follower has responded after this time, which shows that it is
  /// alive. A failed transfer moves the time into the future, to delay the retry.
  private Timestamp needsResponseAfter = Timestamp.currentTime();

  private final ThreadOwner threads = new ThreadOwner();
  private @Nullable Transfer transfer;

  /// Doubles whenever it expires, so that a link of any speed eventually delivers a chunk.
  private volatile Duration chunkTimeout;

  public BlockingTransferPatch(
      GrpcLogAppender appender,
      CorruptSourcePatch corruptSource,
      DeadConnectionPatch deadConnection,
      Duration chunkTimeout) {
    this.chunkTimeout = chunkTimeout;
    this.appender = appender;
    this.server = appender.getServer();
    this.follower = appender.getFollower();
    this.corruptSource = corruptSource;
    this.deadConnection = deadConnection;
    this.term = server.getInfo().getCurrentTerm();
  }

  /// Records the outcome of a transfer that has ended, and starts one if the follower needs it.
  /// Does not block.
  ///
  /// @return whether entries must wait, because the follower has yet to install a snapshot
  public boolean advance() {
    if (transfer != null) {
      if (!transfer.hasEnded) {
        return true;
      }
      finish(transfer);
      transfer = null;
    }
    SnapshotInfo snapshot = server.getStateMachine().getLatestSnapshot();
    // Ask even without a snapshot: as a side effect, Ratis lets a joining node proceed without one.
    boolean needsSnapshot = appender.shouldInstallSnapshot(snapshot != null);
    if (!needsSnapshot || snapshot == null) {
      return false;
    }
    boolean hasResponded = follower.getLastRpcResponseTime().compareTo(needsResponseAfter) > 0;
    if (hasResponded) {
      transfer = new Transfer(snapshot);
      threads.start(ThreadRole.SNAPSHOT_TRANSFER, transfer);
    }
    return true;
  }

  private void finish(Transfer ended) {
    if (ended.isInstalled) {
      follower.setSnapshotIndex(ended.snapshot.getIndex());
      follower.setAttemptedToInstallSnapshot();
    } else {
      needsResponseAfter = Timestamp.currentTime().addTimeMs(RETRY_DELAY_MILLIS);
    }
  }

  /// Cancels the transfer in progress.
  @Override
  public void close() {
    threads.close();
  }

  private InstallSnapshotRequestProto requestFor(SnapshotChunkProto chunk) throws IOException {
    InstallSnapshotRequestProto.Builder request =
        InstallSnapshotRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRequestorId(server.getId().toByteString())
                    .setReplyId(follower.getId().toByteString())
                    .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(server.getMemberId().getGroupId())))
            .setLeaderTerm(term)
            .setSnapshotChunk(chunk);
    // The last chunk carries the members, in an entry with a link and a MAC like one from the log.
    if (chunk.getDone()) {
      RaftConfiguration members = server.getRaftConf();
      LogEntryProto entry =
          LogProtoUtils.toLogEntryProto(members, term, members.getLogEntryIndex());
      Authenticator authenticator = Authenticator.of(server).orElseThrow();
      request.setLastRaftConfigurationLogEntryProto(
          authenticator.withMac(authenticator.chain().tip().addTo(entry)));
    }
    return request.build();
  }

  /// One attempt to send a snapshot. It wakes the appender when it ends.
  private final class Transfer implements Runnable {
    private final SnapshotInfo snapshot;
    private volatile boolean isInstalled;
    private volatile boolean hasEnded;

    Transfer(SnapshotInfo snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public void run() {
      long size = snapshot.getFiles().getFirst().getFileSize();
      String subject =
          "the snapshot at index %s (%s bytes) to %s"
              .formatted(snapshot.getIndex(), size, follower.getId());
      Timestamp start = Timestamp.currentTime();
      LOG.info("Sending {}.", subject);
      try {
        authenticate();
        send();
        isInstalled = true;
        LOG.info("Sent {} in {} ms.", subject, start.elapsedTimeMs());
      } catch (IOException | InterruptedException | TimeoutException | RuntimeException e) {
        String reason =
            appender.isRunning() ? e.getMessage() : "Replication to that node has stopped.";
        LOG.warn("Sending {} failed after {} ms. {}", subject, start.elapsedTimeMs(), reason);
      } finally {
        hasEnded = true;
        appender.notifyLogAppender();
      }
    }

    /// Authenticates the whole snapshot, because startup checks only its first chunk.
    private void authenticate() throws IOException {
      try {
        Authenticator.of(server).orElseThrow().authenticate(snapshot, _ -> checkCancelled());
      } catch (Fault fault) {
        corruptSource.onAuthenticationFailure(fault);
        throw fault;
      }
    }

    private void checkCancelled() {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException();
      }
    }

    private void send() throws IOException, InterruptedException, TimeoutException {
      RaftProperties properties = server.getRaftServer().getProperties();
      int chunkSize =
          RaftServerConfigKeys.Log.Appender.snapshotChunkSizeMax(properties).getSizeInt();
      try (SnapshotReader chunks = new SnapshotReader(snapshot, chunkSize, corruptSource);
          SnapshotStream stream =
              new SnapshotStream(
                  appender.getServerRpc().getProxies(), follower, properties, chunkTimeout)) {
        while (!stream.isInstalled()) {
          stream.send(requestFor(chunks.next()));
        }
      } catch (TimeoutException e) {
        // Heartbeats use another connection, so they do not reveal that this one is dead.
        deadConnection.reconnect(follower.getId());
        chunkTimeout = chunkTimeout.multipliedBy(2);
        throw e;
      }
    }
  }
}
