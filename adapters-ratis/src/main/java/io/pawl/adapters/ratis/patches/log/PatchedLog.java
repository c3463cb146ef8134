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

/// Takes the place of Ratis' log, and passes its calls through the patches in this package. It also
/// enforces three rules of its own:
///
/// - No entry is appended until the current term is stored.
/// - Every change fails once the log's directory has been moved or replaced.
/// - No entry is committed beyond a limit: see [#updateCommitIndex].
public final class PatchedLog extends ForwardingLog {
  private final RaftServer.Division division;
  private final FileIdentity directory;
  private final LongSupplier commitLimit;
  private final BlockedStatusPatch blockedStatus;
  private final LostVotePatch lostVote;

  private PatchedLog(
      RaftLog log,
      RaftServer.Division division,
      FileIdentity directory,
      LongSupplier commitLimit,
      BlockedStatusPatch blockedStatus) {
    super(log);
    this.division = division;
    this.directory = directory;
    this.commitLimit = commitLimit;
    this.blockedStatus = blockedStatus;
    this.lostVote = new LostVotePatch(division, directory);
  }

  /// Wraps the log of a division that has not started yet, and that has a [SlowVotePatch].
  ///
  /// @param directory the log's directory. If it is moved or replaced, every change fails
  /// @param commitLimit supplies the last index that this member may commit
  /// @param onOpen called once Ratis has read the log, and before it votes or stands for election.
  ///   If it throws, the server does not start
  public static void install(
      RaftServer.Division division,
      FileIdentity directory,
      LongSupplier commitLimit,
      BlockedStatusPatch blockedStatus,
      Consumer<RaftLog> onOpen) {
    RatisField.LOG.decorate(
        RatisField.SERVER_STATE.get(division),
        log ->
            new PatchedLog((RaftLog) log, division, directory, commitLimit, blockedStatus)
                .start(onOpen));
  }

  private PatchedLog start(Consumer<RaftLog> onOpen) {
    try {
      onOpen.accept(log);
    } catch (RuntimeException e) {
      ResourceStack.closeAfter(e, log);
      throw e;
    }
    DeadWorkerPatch.watch(log, division.getStateMachine().event());
    blockedStatus.refresh(log);
    return this;
  }

  @Override
  public RaftStorageMetadata loadMetadata() throws IOException {
    // Ratis calls this once, after it has read the log and before its first election.
    new SoloElectionPatch(division).requireVoteOfSecondMember();
    return lostVote.read(log);
  }

  /// Stores the current term and vote, which may be newer than the argument.
  @Override
  public void persistMetadata(RaftStorageMetadata ignored) throws IOException {
    synchronized (division) {
      SlowVotePatch.of(division).orElseThrow().measure(lostVote::write);
    }
  }

  /// Applies the commit limit. After a truncation, Ratis treats the new entries as synced up to the
  /// old end of the log, and would commit them too early.
  @Override
  public boolean updateCommitIndex(long index, long term, boolean isLeader) {
    return log.updateCommitIndex(Math.min(index, commitLimit.getAsLong()), term, isLeader);
  }

  @Override
  public CompletableFuture<Long> onSnapshotInstalled(long index) {
    return runChange(() -> log.onSnapshotInstalled(index));
  }

  @Override
  public CompletableFuture<Long> truncate(long index) {
    return runChange(
        () -> FailedTruncationPatch.truncate(log, index, division.getStateMachine().event()));
  }

  @Override
  public CompletableFuture<Long> purge(long index) {
    requireInPlace();
    return log.purge(index);
  }

  @Override
  public long append(long term, TransactionContext transaction) throws StateMachineException {
    return runAppend(() -> log.append(term, transaction));
  }

  @Override
  public long append(long term, RaftConfiguration configuration) {
    return runAppend(
        () -> UnauthenticatedConfigurationPatch.append(division, log, term, configuration));
  }

  @Override
  public List<CompletableFuture<Long>> append(List<LogEntryProto> entries) {
    boolean overlaps = !entries.isEmpty() && entries.getFirst().getIndex() < log.getNextIndex();
    List<CompletableFuture<Long>> writes = runAppend(() -> log.append(entries));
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

  /// Runs an append as a [change][#runChange], after storing the current term if necessary.
  private <T, X extends Exception> T runAppend(CheckedSupplier<T, X> append) throws X {
    if (!lostVote.isTermDurable()) {
      try {
        runChange(lostVote::write);
      } catch (IOException e) {
        throw new UncheckedIOException("The current term is not durable.", e);
      }
    }
    return runChange(append);
  }

  /// Runs a change that may wait for the disk, and tracks it for [BlockedStatusPatch].
  private <T, X extends Exception> T runChange(CheckedSupplier<T, X> change) throws X {
    return blockedStatus.track(
        log,
        () -> {
          requireInPlace();
          return change.get();
        });
  }

  /// Fails the log if its directory has been moved or replaced. Ratis creates, renames and deletes
  /// segments by path, and would do so in whichever directory is now at that path.
  private void requireInPlace() {
    try {
      directory.requireInPlace();
    } catch (IOException e) {
      division.getStateMachine().event().notifyLogFailed(e, null);
      throw new UncheckedIOException(e);
    }
  }
}
