// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.election.RaftState;
import io.pawl.adapters.ratis.patches.election.SlowVotePatch;
import io.pawl.adapters.ratis.patches.election.SoloElectionPatch;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.sealed.LogChain;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.support.FileIdentity;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps Ratis' log to add a MAC to the configuration entries that the leader writes. Ratis appends
 * those entries without consulting the state machine. Followers store them unchanged, both in the
 * log and in {@code raft-meta.conf}.
 *
 * <p>This class also writes the term and the vote in place of Ratis. On a full disk, Ratis would
 * replace their file with an empty one, and continue in a term that it had not stored.
 */
public final class PatchedLog {
  private static final Logger LOG = LoggerFactory.getLogger(PatchedLog.class);

  /**
   * How far the term may be ahead of the last entry. A century of failed elections stays below
   * this, and it is far from overflowing.
   */
  private static final long MAX_TERMS_WITHOUT_ENTRY = 1L << 33;

  private final RaftServer.Division division;
  private final FileIdentity directory;
  private final LongSupplier commitLimit;
  private final SlowVotePatch votes;

  /**
   * The latest term and vote that this process has written. No entry is appended until the current
   * term is durable.
   */
  private volatile RaftStorageMetadata durableVote = RaftStorageMetadata.getDefault();

  private final AtomicInteger writers = new AtomicInteger();
  private volatile @Nullable TermIndex lastEntry;

  private PatchedLog(
      RaftServer.Division division, FileIdentity directory, LongSupplier commitLimit) {
    this.directory = directory;
    this.division = division;
    this.commitLimit = commitLimit;
    this.votes = SlowVotePatch.install(division);
  }

  /** Implemented by the state machine. */
  public interface Authenticator {
    /** Returns the entry with a MAC. Called under the server's lock. */
    LogEntryProto withMac(LogEntryProto configuration);

    LogChain chain();
  }

  /**
   * Wraps the log of a division that has not started yet.
   *
   * @param directory the log's directory. Once its path leads elsewhere, every change fails
   * @param commitLimit supplies the last index that this member may commit
   * @param onOpen called once Ratis has read the log, and before it votes or stands for election.
   *     If it throws, the server does not start
   */
  public static PatchedLog install(
      RaftServer.Division division,
      FileIdentity directory,
      LongSupplier commitLimit,
      Consumer<RaftLog> onOpen) {
    PatchedLog hook = new PatchedLog(division, directory, commitLimit);
    Object state = RatisField.SERVER_STATE.get(division);
    Supplier<?> original = (Supplier<?>) RatisField.LOG.get(state);
    RatisField.LOG.set(state, JavaUtils.memoize(() -> hook.wrap((RaftLog) original.get(), onOpen)));
    return hook;
  }

  /**
   * Returns the last entry, or null if the log is empty. Unlike the log itself, this never waits
   * for a writer that is blocked on the disk.
   */
  public @Nullable TermIndex lastEntry() {
    return lastEntry;
  }

  /**
   * Returns whether an entry or an overdue vote is waiting for the disk. A vote counts only once it
   * is overdue, or a candidate could become ineligible just by storing its vote for itself. Never
   * blocks.
   */
  public boolean isWaitingForDisk() {
    TermIndex last = lastEntry;
    return writers.get() > 0
        || votes.isWriteOverdue()
        || (last != null && last.getIndex() > division.getRaftLog().getFlushIndex());
  }

  private RaftLog wrap(RaftLog log, Consumer<RaftLog> onOpen) {
    try {
      onOpen.accept(log);
    } catch (RuntimeException e) {
      ResourceStack.closeAfter(e, log);
      throw e;
    }
    DeadWorkerPatch.watch(log, division.getStateMachine().event());
    lastEntry = log.getLastEntryTermIndex();
    return new HookedLog(log);
  }

  /**
   * Reads the term and vote, and rejects an implausible term, because the file is not
   * authenticated.
   *
   * <p>A term that is far ahead of the last entry may be forged. Every other member would adopt it,
   * and no election could succeed once their terms had overflowed. A term that is behind the last
   * entry means that a later vote was lost.
   */
  private RaftStorageMetadata readVote(RaftLog log) throws IOException {
    RaftStorageMetadata vote = log.loadMetadata();
    TermIndex last = log.getLastEntryTermIndex();
    TermIndex authentic =
        last == null ? division.getStateMachine().getLastAppliedTermIndex() : last;
    long authenticTerm = authentic.getTerm();
    // A state that was restored from a backup is at index 1, and has had no election yet.
    boolean isRolledBack =
        vote.getTerm() < authenticTerm && (last != null || authentic.getIndex() > 1);
    if (isRolledBack || vote.getTerm() > authenticTerm + MAX_TERMS_WITHOUT_ENTRY) {
      throw LogError.VOTE_LOST.fault(
          "The stored term %s is corrupt: the last entry is from term %s.",
          vote.getTerm(), authenticTerm);
    }
    return vote;
  }

  /**
   * Writes the current term and vote, rather than those that Ratis passes. A candidate does not
   * hold the server's lock, and could otherwise overwrite a later vote with its own.
   */
  private RaftStorageMetadata writeVote() throws IOException {
    synchronized (division) {
      new SoloElectionPatch(division).cancelElectionInWrongTerm();
      RaftStorageMetadata vote = new RaftState(division).vote();
      if (vote.equals(durableVote)) {
        return vote; // The candidate has resent its request.
      }
      try {
        LOG.debug("{}: storing the vote {}", division.getId(), vote);
        directory.requireInPlace();
        storedLog(division).voteFile().write(vote);
      } catch (IOException e) {
        division.getStateMachine().event().notifyLogFailed(e, null);
        throw e;
      }
      durableVote = vote;
      return vote;
    }
  }

  /** Ratis creates, renames and deletes segments by path, and would do so in another directory. */
  private void requireInPlace() {
    try {
      directory.requireInPlace();
    } catch (IOException e) {
      division.getStateMachine().event().notifyLogFailed(e, null);
      throw new UncheckedIOException(e);
    }
  }

  public static StoredLog storedLog(RaftServer.Division division) {
    return new StoredLog(division.getRaftStorage().getStorageDir().getRoot().toPath());
  }

  /**
   * Appends a configuration with its link and its MAC. Ratis holds the server's lock, so no other
   * entry can take the index.
   */
  private long appendConfiguration(RaftLog log, long term, RaftConfiguration configuration) {
    LogEntryProto entry = LogProtoUtils.toLogEntryProto(configuration, term, log.getNextIndex());
    try {
      var unused = log.appendEntry(withMac(division, chain(division).orElseThrow().link(entry)));
    } catch (IOException e) {
      division.getStateMachine().event().notifyLogFailed(e, null);
      throw new UncheckedIOException(e);
    }
    return entry.getIndex();
  }

  /** Authenticates a configuration entry, for the log or to accompany a snapshot. */
  public static LogEntryProto withMac(RaftServer.Division division, LogEntryProto entry) {
    return ((Authenticator) division.getStateMachine()).withMac(entry);
  }

  /** Returns the chain of a division's log, or empty if its state machine links no entries. */
  public static Optional<LogChain> chain(RaftServer.Division division) {
    return division.getStateMachine() instanceof Authenticator machine
        ? Optional.of(machine.chain())
        : Optional.empty();
  }

  private final class HookedLog extends ForwardingLog {
    HookedLog(RaftLog log) {
      super(log);
    }

    @Override
    public RaftStorageMetadata loadMetadata() throws IOException {
      // Ratis calls this once, after it has read the log and before its first election.
      new SoloElectionPatch(division).requireVoteOfSecondMember();
      return readVote(log);
    }

    @Override
    public void persistMetadata(RaftStorageMetadata ignored) throws IOException {
      synchronized (division) {
        votes.measure(PatchedLog.this::writeVote);
      }
    }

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
      return writing(() -> log.truncate(index));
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
      return appending(() -> appendConfiguration(log, term, configuration));
    }

    @Override
    public List<CompletableFuture<Long>> append(List<LogEntryProto> entries) {
      return appending(() -> log.append(entries));
    }

    @Override
    public void close() throws IOException {
      try {
        DeadWorkerPatch.stop(log);
      } finally {
        log.close();
      }
    }

    private <T, X extends Exception> T appending(CheckedSupplier<T, X> append) throws X {
      if (durableVote.getTerm() < division.getInfo().getCurrentTerm()) {
        try {
          var unused = writing(PatchedLog.this::writeVote);
        } catch (IOException e) {
          throw new UncheckedIOException("The current term is not durable.", e);
        }
      }
      return writing(append);
    }

    /** Tracks a call that changes the log. */
    private <T, X extends Exception> T writing(CheckedSupplier<T, X> change) throws X {
      writers.incrementAndGet();
      try {
        requireInPlace();
        T result = change.get();
        synchronized (this) {
          lastEntry = log.getLastEntryTermIndex();
        }
        return result;
      } finally {
        writers.decrementAndGet();
      }
    }
  }
}
