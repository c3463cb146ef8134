// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.adapters.ratis.patches.updater.LostReloadPatch;
import io.pawl.adapters.ratis.snapshot.SnapshotInbox;
import io.pawl.adapters.ratis.timing.SharedTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Supervises the snapshot that a follower is receiving. Ratis writes the chunks to the
/// [SnapshotInbox], but neither syncs them nor deletes those of an interrupted transfer. This class
/// admits one transfer at a time, and empties the inbox however that transfer ends.
public final class PartialSnapshotPatch {
  private static final Logger LOG = LoggerFactory.getLogger(PartialSnapshotPatch.class);
  private static final Executor AFTER_A_SECOND = SharedTimer.after(Duration.ofSeconds(1));

  /// Syncing every few chunks keeps the final sync short. The final sync holds Ratis' lock, and a
  /// follower that does not respond to heartbeats for a few seconds counts as dead.
  private static final int CHUNKS_PER_SYNC = 8;

  private final RaftServer.Division division;
  private final SnapshotInbox inbox;
  private @Nullable Transfer current;

  /// @param subject describes the snapshot and its sender in log messages
  private record Transfer(String id, long term, String subject, Timestamp start) {}

  public PartialSnapshotPatch(RaftServer.Division division) {
    this.division = division;
    this.inbox = new SnapshotInbox(division.getRaftStorage().getStorageDir().getRoot().toPath());
  }

  /// Handles a chunk.
  ///
  /// @param install passes the chunk to Ratis
  public synchronized InstallSnapshotReplyProto receive(
      InstallSnapshotRequestProto request,
      CheckedSupplier<InstallSnapshotReplyProto, IOException> install)
      throws IOException {
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    long index = chunk.getTermIndex().getIndex();
    if (request.getLeaderTerm() < division.getInfo().getCurrentTerm()
        || index <= division.getRaftLog().getLastCommittedIndex()) {
      // Ratis declines the chunk without writing it.
      return install.get();
    }
    boolean isFirstChunk = chunk.getRequestIndex() == 0;
    Transfer transfer = isFirstChunk ? start(request) : current;
    if (transfer == null || !transfer.id().equals(chunk.getRequestId())) {
      throw new IOException("This snapshot transfer has been abandoned.");
    }
    try {
      InstallSnapshotReplyProto reply = install.get();
      if (reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
        LOG.info("Declined the snapshot at index {}, which the log covers.", index);
        end();
      } else if (reply.getResult() != InstallSnapshotResult.SUCCESS) {
        abandon(transfer, "This member replied %s.".formatted(reply.getResult()));
      } else if (chunk.getDone()) {
        LOG.info("Received {} in {} ms.", transfer.subject(), transfer.start().elapsedTimeMs());
        end();
      } else if ((chunk.getRequestIndex() + 1) % CHUNKS_PER_SYNC == 0) {
        inbox.sync();
      }
      return reply;
    } catch (IOException | RuntimeException e) {
      abandon(transfer, String.valueOf(e.getMessage()));
      haltIfHalfInstalled(e);
      throw e;
    }
  }

  private Transfer start(InstallSnapshotRequestProto request) throws IOException {
    if (current != null) {
      abandon(current, "It was interrupted, and another transfer has started.");
    }
    inbox.clear();
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    String leader = request.getServerRequest().getRequestorId().toStringUtf8();
    String subject =
        "the snapshot at index %s (%s bytes) from %s"
            .formatted(chunk.getTermIndex().getIndex(), chunk.getTotalSize(), leader);
    Transfer transfer =
        new Transfer(
            chunk.getRequestId(), request.getLeaderTerm(), subject, Timestamp.currentTime());
    LOG.info("Receiving {}.", subject);
    current = transfer;
    AFTER_A_SECOND.execute(() -> abandonWhenTermEnds(transfer));
    return transfer;
  }

  /// Checks once a second whether the transfer's term has ended, and then deletes its chunks. Ratis
  /// does not report a broken stream, and the next leader may send no snapshot.
  private synchronized void abandonWhenTermEnds(Transfer transfer) {
    if (!transfer.equals(current) || !division.getInfo().isAlive()) {
      return;
    }
    if (division.getInfo().getCurrentTerm() > transfer.term()) {
      abandon(transfer, "That leader's term has ended.");
    } else {
      AFTER_A_SECOND.execute(() -> abandonWhenTermEnds(transfer));
    }
  }

  private void abandon(Transfer transfer, String reason) {
    long millis = transfer.start().elapsedTimeMs();
    LOG.warn("Receiving {} failed after {} ms. {}", transfer.subject(), millis, reason);
    end();
  }

  private void end() {
    current = null;
    try {
      inbox.clear();
    } catch (IOException e) {
      LOG.warn("Cannot delete a partial snapshot. The next transfer or start tries again.", e);
    }
  }

  /// Halts the member if an installation failed after pausing the state machine, because Ratis
  /// would never resume it. A restart recovers, with either the old snapshot or the new one. A
  /// pause is normal while an installed snapshot is waiting to be loaded.
  private void haltIfHalfInstalled(Exception failure) {
    StateMachine machine = division.getStateMachine();
    if (!LostReloadPatch.isPending(division)
        && machine.getLifeCycleState() == LifeCycle.State.PAUSED) {
      machine.event().notifyLogFailed(failure, null);
    }
  }
}
