// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Applier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Passes the committed log from Ratis to the {@link Applier}, and its snapshots.
 *
 * <p>If an entry cannot be applied, the member halts before it: skipping the entry would give it
 * another state than the others have. Never return a failed future for an entry. Ratis would take
 * it for a result and continue with the next entry.
 */
final class LogStateMachine extends BaseStateMachine {
  private final Applier applier;
  private final Consumer<Fault> halt;
  private final boolean startsNewLog;
  private final SnapshotFolder folder;
  private final SnapshotTaker taker;
  private final AppliedIndex appliedIndex = new AppliedIndex();

  /** The highest index that Ratis has delivered. It accepts no snapshot beyond it. */
  private volatile long delivered = RaftLog.INVALID_LOG_INDEX;

  /** Held while an entry is applied, because Ratis pauses from another thread, without waiting. */
  private final ReentrantLock applying = new ReentrantLock();

  /** The newest snapshot that Ratis knows of; null before the first. */
  private volatile @Nullable SnapshotInfo reportedSnapshot;

  /** The results of an entry. They stay in this process, so they are never encoded. */
  record Results(List<Result> results) implements Message {
    @Override
    public ByteString getContent() {
      return ByteString.EMPTY;
    }
  }

  /**
   * @param halt ends this member. Ignored while it stops
   */
  LogStateMachine(RatisSettings settings, Applier applier, Consumer<Fault> halt) {
    this.applier = applier;
    this.halt = halt;
    this.startsNewLog =
        settings.isFounder() && LogStart.of(settings.folder(), settings.cluster()).isLogEmpty();
    this.folder = new SnapshotFolder(settings.groupFolder());
    this.taker = new SnapshotTaker(settings, applier, folder);
    adoptApplied();
  }

  SnapshotTaker snapshots() {
    return taker;
  }

  AppliedIndex appliedIndex() {
    return appliedIndex;
  }

  /** This member in Ratis. Waits until Ratis has opened the log. */
  RaftServer.Division division() {
    try {
      return getServer().join().getDivision(getGroupId());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a snapshot before Ratis starts. */
  void writeSnapshot() throws IOException {
    folder.open();
    var unused = taker.write();
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    folder.init(storage);
    if (startsNewLog && folder.getLatestSnapshot() == null && applier.applied().index() > 0) {
      // The state is from a backup. The log begins after it.
      var unused = taker.write();
    }
    getLifeCycle().startAndTransition(this::adoptSnapshot);
  }

  /**
   * Waits until the current entry is applied. If an installation fails, Ratis pauses again for the
   * next one.
   */
  @Override
  public void pause() {
    applying.lock();
    try {
      if (getLifeCycleState() != LifeCycle.State.PAUSED) {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
      }
    } finally {
      applying.unlock();
    }
  }

  /** Called when the leader has sent a snapshot, because this member lacks purged entries. */
  @Override
  public void reinitialize() throws IOException {
    try {
      folder.open();
      LogStart.makeDurable(folder.path());
      getLifeCycle().startAndTransition(this::adoptSnapshot);
    } catch (IOException | RuntimeException e) {
      halt.accept(
          e instanceof Fault fault
              ? fault
              : new Fault(Sentinel.STORE_UNAVAILABLE, "The snapshot cannot be read.", e));
      throw e;
    }
  }

  /**
   * Reads the newest snapshot if it is ahead of the store. It was just received, or received before
   * a crash, or the store is new.
   */
  private void adoptSnapshot() {
    SingleFileSnapshotInfo latest = folder.getLatestSnapshot();
    reportedSnapshot = latest;
    if (latest != null) {
      taker.written(latest.getIndex());
      if (latest.getIndex() > applier.applied().index()) {
        taker.read(latest.getFile().getPath());
      }
    }
    adoptApplied();
  }

  private void adoptApplied() {
    LogPosition applied = applier.applied();
    if (applied.index() > 0) {
      setLastAppliedTermIndex(TermIndex.valueOf(applied.term(), applied.index()));
      appliedIndex.advanceTo(applied.index());
    }
  }

  /**
   * Called when the member stops, and when Ratis closes only its log. The second is a halt, because
   * the process would still look alive.
   */
  @Override
  public void close() {
    getLifeCycle().checkStateAndClose();
    halt.accept(new Fault(Sentinel.LOG_FAILED, "Ratis closed the log."));
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setClientRequest(request)
        .setLogData(request.getMessage().getContent())
        .build();
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    LogPosition at = new LogPosition(entry.getTerm(), entry.getIndex());
    applying.lock();
    try {
      ByteString data = entry.getStateMachineLogEntry().getLogData();
      taker.applied(data.size());
      List<Proposal> requests = Proposal.decode(Bytes.owning(data.toByteArray())).orElseThrow();
      List<Result> results = applier.apply(at, requests);
      notifyTermIndexUpdated(at.term(), at.index());
      return CompletableFuture.completedFuture(new Results(results));
    } catch (RuntimeException | Error failure) {
      halt.accept(haltedAt(at, failure));
      throw failure;
    } finally {
      applying.unlock();
    }
  }

  private static Fault haltedAt(LogPosition at, Throwable failure) {
    String where = "This member stops before the entry at %s. ".formatted(at);
    return failure instanceof Fault fault
        ? new Fault(fault.sentinel(), where + fault.detail(), fault)
        : new Fault(Sentinel.INTERNAL_ERROR, where + failure, failure);
  }

  /**
   * Also called for entries without requests, such as those of a new leader. After a restart, Ratis
   * repeats entries that the store has.
   */
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    delivered = Math.max(delivered, index);
    if (index > getLastAppliedTermIndex().getIndex()) {
      setLastAppliedTermIndex(TermIndex.valueOf(term, index));
      appliedIndex.advanceTo(index);
    }
  }

  /** Halts. Without its log, a member can neither follow nor lead. */
  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
    halt.accept(new Fault(Sentinel.LOG_FAILED, String.valueOf(cause), cause));
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return folder;
  }

  /**
   * Returns the newest finished snapshot, once, so that Ratis purges the log before it. Otherwise,
   * starts one in the background if it is due. Does nothing while Ratis repeats entries that the
   * store has.
   */
  @Override
  public long takeSnapshot() {
    if (delivered < getLastAppliedTermIndex().getIndex()) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    SnapshotInfo latest = folder.getLatestSnapshot();
    if (latest != null && !isReported(latest)) {
      reportedSnapshot = latest;
      taker.written(latest.getIndex());
      return latest.getIndex();
    }
    if (taker.isDueAt(getLastAppliedTermIndex().getIndex()) && applier.applied().index() > 0) {
      taker.begin();
    }
    return RaftLog.INVALID_LOG_INDEX;
  }

  private boolean isReported(SnapshotInfo latest) {
    SnapshotInfo known = reportedSnapshot;
    return known != null && latest.getIndex() <= known.getIndex();
  }

  /**
   * The newest snapshot that Ratis knows of. If Ratis saw a newer one here, it would not call
   * {@link #takeSnapshot} for it.
   */
  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    return reportedSnapshot;
  }
}
