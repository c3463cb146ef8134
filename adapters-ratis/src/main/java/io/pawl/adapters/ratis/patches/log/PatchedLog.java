// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.election.SlowVotePatch;
import io.pawl.adapters.ratis.patches.election.SoloElectionPatch;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.ports.support.FileIdentity;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.function.CheckedSupplier;

/// Takes the place of Ratis' log, and passes its calls through the patches in this package.
public final class PatchedLog extends ForwardingLog {
  private final RaftServer.Division division;
  private final FileIdentity directory;
  private final LongSupplier commitLimit;
  private final BlockedStatusPatch status;
  private final LostVotePatch vote;

  private PatchedLog(
      RaftLog log,
      RaftServer.Division division,
      FileIdentity directory,
      LongSupplier commitLimit,
      BlockedStatusPatch status) {
    super(log);
    this.division = division;
    this.directory = directory;
    this.commitLimit = commitLimit;
    this.status = status;
    this.vote = new LostVotePatch(division, directory);
  }

  /// Wraps the log of a division that has not started yet, and that has a [SlowVotePatch].
  ///
  /// @param directory the log's directory. Once its path leads elsewhere, every change fails
  /// @param commitLimit supplies the last index that this member may commit
  /// @param onOpen called once Ratis has read the log, and before it votes or stands for election.
  ///   If it throws, the server does not start
  public static void install(
      RaftServer.Division division,
      FileIdentity directory,
      LongSupplier commitLimit,
      BlockedStatusPatch status,
      Consumer<RaftLog> onOpen) {
    RatisField.LOG.decorate(
        RatisField.SERVER_STATE.get(division),
        log ->
            new PatchedLog((RaftLog) log, division, directory, commitLimit, status).start(onOpen));
  }

  private PatchedLog start(Consumer<RaftLog> onOpen) {
    try {
      onOpen.accept(log);
    } catch (RuntimeException e) {
      ResourceStack.closeAfter(e, log);
      throw e;
    }
    DeadWorkerPatch.watch(log, division.getStateMachine().event());
    status.refresh(log);
    return this;
  }

  @Override
  public RaftStorageMetadata loadMetadata() throws IOException {
    // Ratis calls this once, after it has read the log and before its first election.
    new SoloElectionPatch(division).requireVoteOfSecondMember();
    return vote.read(log);
  }

  @Override
  public void persistMetadata(RaftStorageMetadata ignored) throws IOException {
    synchronized (division) {
      SlowVotePatch.of(division).orElseThrow().measure(vote::write);
    }
  }

  /// Ratis would commit entries that overwrite others before they are synced.
  @Override
  public boolean updateCommitIndex(long index, long term, boolean isLeader) {
    return log.updateCommitIndex(Math.min(index, commitLimit.getAsLong()), term, isLeader);
  }

  @Override
  public CompletableFuture<Long> onSnapshotInstalled(long index) {
    return writing(() -> log.onSnapshotInstalled(index));
  }

  @Override
  public CompletableFuture<Long> truncate(long index) {
    return writing(
        () -> FailedTruncationPatch.truncate(log, index, division.getStateMachine().event()));
  }

  @Override
  public CompletableFuture<Long> purge(long index) {
    requireInPlace();
    return log.purge(index);
  }

  @Override
  public long append(long term, TransactionContext transaction) throws StateMachineException {
    return appending(() -> log.append(term, transaction));
  }

  @Override
  public long append(long term, RaftConfiguration configuration) {
    return appending(
        () -> UnauthenticatedConfigurationPatch.append(division, log, term, configuration));
  }

  @Override
  public List<CompletableFuture<Long>> append(List<LogEntryProto> entries) {
    boolean overlaps = !entries.isEmpty() && entries.getFirst().getIndex() < log.getNextIndex();
    List<CompletableFuture<Long>> writes = appending(() -> log.append(entries));
    if (overlaps) {
      ForgottenConfigurationPatch.adoptAgain(division, entries);
    }
    return writes;
  }

  @Override
  public void close() throws IOException {
    EvictionDeadlockPatch.stopEviction(log);
    log.close();
  }

  private <T, X extends Exception> T appending(CheckedSupplier<T, X> append) throws X {
    if (!vote.isTermDurable()) {
      try {
        writing(vote::write);
      } catch (IOException e) {
        throw new UncheckedIOException("The current term is not durable.", e);
      }
    }
    return writing(append);
  }

  private <T, X extends Exception> T writing(CheckedSupplier<T, X> change) throws X {
    return status.track(
        log,
        () -> {
          requireInPlace();
          return change.get();
        });
  }

  /// Ratis creates, renames and deletes segments by path, and would do so in another directory.
  private void requireInPlace() {
    try {
      directory.requireInPlace();
    } catch (IOException e) {
      division.getStateMachine().event().notifyLogFailed(e, null);
      throw new UncheckedIOException(e);
    }
  }
}
