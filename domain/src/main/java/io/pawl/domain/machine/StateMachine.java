// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.AppliedEntry;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Refusal;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.Result.Done;
import io.pawl.domain.log.Result.Refused;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The replicated state machine: a pure function from a {@link State} and a log entry to results and
 * {@linkplain #pendingWrites pending writes}, which the caller commits atomically. Instances are
 * cheap, and not thread-safe.
 *
 * <p>Each new proposal gets the next revision, and takes effect at most once however often it is
 * retried. Its result is part of the state, so deduplication survives restarts, snapshots and
 * leader changes. A result is retained until the leader {@linkplain ExpireResults expires} the
 * revision in its {@link RequestId}, or a million others have followed that one. A later retry is
 * refused, because it can no longer be told from a first attempt.
 */
public final class StateMachine {

  private static final int CLEANUP_INTERVAL = 1000;

  private final State committed;
  private final WriteBuffer pending;
  private final State state;

  public StateMachine(State committed) {
    this.committed = committed;
    this.pending = new WriteBuffer(committed);
    this.state = new State(pending, committed.slices());
  }

  /** The state with the pending writes. */
  public State state() {
    return state;
  }

  /** The writes of everything that has been applied. An empty value deletes its key. */
  public Map<Bytes, Optional<Bytes>> pendingWrites() {
    return pending.writes();
  }

  /** Applies a log entry that has no lineage. */
  public List<Result> apply(LogPosition position, List<Proposal> entry) {
    return apply(position, 0, entry);
  }

  /**
   * Applies a log entry. Each proposal sees the effects of those before it. One whose writes do not
   * fit in the same commit as theirs gets {@code ENTRY_FULL}, and is decided when it is retried.
   *
   * @param lineage is only recorded: see {@link AppliedEntry}
   * @return one result per proposal
   */
  public List<Result> apply(LogPosition position, long lineage, List<Proposal> entry) {
    List<Result> results = new ArrayList<>();
    for (Proposal proposal : entry) {
      results.add(apply(proposal));
    }
    putApplied(position, lineage);
    return results;
  }

  /** Applies one proposal, without advancing the log position. */
  public Result apply(Proposal proposal) {
    return resultWithoutDeciding(state, proposal).orElseGet(() -> decide(proposal));
  }

  /**
   * Turns the state of a backup into the initial state of a new cluster. Clients may have seen
   * later revisions and epochs than the backup contains, so the revision jumps ahead and new keys
   * become active. The writes may be too many for one commit.
   *
   * @param adapt activates the new keys, and makes any other changes that must precede serving
   * @param keepCredentials whether the backup's credentials stay valid, although some may have been
   *     revoked since it was taken
   * @see Slice#restore
   */
  public void restore(Consumer<CommandTransaction> adapt, boolean keepCredentials) {
    long revision = state.revision() + CommandTransaction.REVISIONS_SKIPPED_BY_RESTORE;
    CommandTransaction tx =
        new CommandTransaction(pending, state.slices(), revision, any -> Optional.empty());
    slices().forEach(slice -> slice.convertBackup(tx));
    adapt.accept(tx);
    state.slices().tables().stream()
        .filter(table -> table.content() == TableSpec.Content.CREDENTIALS && !keepCredentials)
        .forEach(table -> tx.removeCommitted(table.prefix()));
    slices().forEach(slice -> slice.restore(tx));
    checkState(tx.refusal().isEmpty(), "A restore cannot be refused.");
    tx.put(State.REVISION, Rows.u64(revision));
    putApplied(new LogPosition(1, 1), 0);
  }

  /**
   * Returns the result of a proposal that must not be decided now: its guard no longer holds, its
   * command needs a higher cluster version, an earlier attempt was decided, or a {@link Gate} holds
   * it back. No such refusal is remembered, so the member can propose it again under the same id.
   */
  public static Optional<Result> resultWithoutDeciding(State state, Proposal proposal) {
    return proposal.guard().holdsIn(state)
        ? gate(state, proposal)
            .or(() -> earlierResult(state, proposal.id()))
            .or(() -> heldBack(state, proposal.command()))
        : Optional.of(new Refused(CoreError.AUTHORIZATION_STALE, ""));
  }

  private static Optional<Result> heldBack(State state, Command command) {
    return state.slices().implementing(Gate.class).stream()
        .flatMap(gate -> gate.refusal(state, command).stream())
        .findFirst()
        .map(Refusal::toResult);
  }

  /** Refuses a proposal whose command or guard is newer than the cluster version. */
  public static Optional<Result> gate(State state, Proposal proposal) {
    ClusterVersion needed = proposal.since();
    if (needed.equals(ClusterVersion.INITIAL) || !needed.isAfter(state.clusterVersion())) {
      return Optional.empty();
    }
    return Optional.of(
        new Refused(
            CoreError.UPGRADE_REQUIRED,
            "The request needs cluster version %s, but the cluster is at %s."
                .formatted(needed, state.clusterVersion())));
  }

  /**
   * Returns the result of an earlier attempt, or a refusal if the id is outside the retained range.
   * Empty if there certainly was no earlier attempt.
   */
  public static Optional<Result> earlierResult(State state, RequestId id) {
    long revision = state.revision();
    if (id.seenRevision() > revision) {
      return Optional.of(
          new Refused(
              CoreError.INPUT_MALFORMED,
              "The idempotency key refers to revision %s, but the latest is %s."
                  .formatted(id.seenRevision(), revision)));
    }
    if (id.seenRevision() < ResultTable.oldestRetained(state)) {
      return Optional.of(
          new Refused(
              CoreError.REQUEST_FORGOTTEN,
              "Results from revision %s are no longer retained.".formatted(id.seenRevision())));
    }
    return ResultTable.get(state, id);
  }

  /** Whether a row is usually read only once, so that caching it would just evict others. */
  public static boolean isReadOnce(Bytes key) {
    return key.startsWith(ResultTable.RESULTS);
  }

  /** The result of a command, and the writes that take effect with it: none if it is refused. */
  public record Decision(StoredResult result, Map<Bytes, Optional<Bytes>> writes) {}

  /** Decides a command as if it came next, without changing the state. */
  public static Decision dryRun(State state, Command command) {
    WriteBuffer effects = new WriteBuffer(state);
    StoredResult result = run(command, effects, state.slices(), state.revision() + 1);
    return new Decision(result, effects.writes());
  }

  private static StoredResult run(
      Command command, WriteBuffer effects, Slices slices, long revision) {
    CommandTransaction tx = new CommandTransaction(effects, slices, revision, WriteBuffer::excess);
    StoredResult result;
    try {
      StoredResult returned = command.decide(tx);
      result = tx.refusal().orElse(returned);
    } catch (Fault fault) {
      rethrowUnlessOverLimit(fault);
      result = tx.refusal().orElseThrow(() -> fault);
    }
    if (!(result instanceof Done)) {
      effects.clear();
    }
    return result;
  }

  private static void rethrowUnlessOverLimit(Fault fault) {
    if (fault.sentinel() != CoreError.WRITE_LIMIT_EXCEEDED) {
      throw fault;
    }
  }

  private Result decide(Proposal proposal) {
    long revision = state.revision() + 1;
    WriteBuffer effects = new WriteBuffer(pending);
    StoredResult decided = run(proposal.command(), effects, state.slices(), revision);
    if (decided instanceof Refusal refusal) {
      refusal.checkDeclaredIn(state.slices().refusals());
    }
    Result result = decided.toResult();
    if (result instanceof Refused refused && refused.sentinel() == CoreError.KEY_REPLACED) {
      // Do not store this refusal: the member re-encrypts and retries with the same request id.
      return result;
    }
    CommandTransaction tx =
        new CommandTransaction(effects, state.slices(), revision, any -> Optional.empty());
    ResultTable.put(tx, proposal.id(), decided);
    if (!effects.writes().containsKey(State.REVISION)) {
      tx.put(State.REVISION, Rows.u64(revision));
    }
    if (revision % CLEANUP_INTERVAL == 0) {
      cleanUpSlices(effects, revision);
      // A scan misses the results of the current entry, so the bound must exclude them too.
      // Removing more results than an interval adds lets the cleanup catch up with a backlog.
      ResultTable.removeBefore(tx, ResultTable.oldestRetained(committed), 2 * CLEANUP_INTERVAL);
    }
    if (!hasRoomFor(effects)) {
      // Do not store this refusal either, or the outcome would depend on the batching.
      return new Refused(CoreError.ENTRY_FULL, "");
    }
    effects.writes().forEach(pending::put);
    return result;
  }

  /** The first proposal of an entry always fits, so a retry can succeed. */
  private boolean hasRoomFor(WriteBuffer effects) {
    return pending.writes().isEmpty()
        || pending.excessWith(effects).isEmpty()
        || !WriteLimits.areEnforcedIn(state);
  }

  private void cleanUpSlices(WriteBuffer effects, long revision) {
    for (Slice slice : slices()) {
      WriteBuffer cleanup = new WriteBuffer(effects);
      CommandTransaction tx =
          new CommandTransaction(cleanup, state.slices(), revision, effects::excessWith);
      try {
        slice.cleanUp(tx, CLEANUP_INTERVAL);
        checkState(tx.refusal().isEmpty(), "A cleanup cannot be refused.");
        cleanup.writes().forEach(effects::put);
      } catch (Fault fault) {
        // Skipping the cleanup leaves old rows behind, whereas failing would halt every member.
        rethrowUnlessOverLimit(fault);
      }
    }
  }

  /** Records the position and digest. Call it last, so that the digest covers all other writes. */
  private void putApplied(LogPosition position, long lineage) {
    long digest = StateDigest.after(state.digest(), position, pending.writes());
    ByteWriter row = new ByteWriter().u64(position.term()).u64(position.index()).u64(digest);
    if (lineage != 0) {
      row.u64(lineage);
    }
    pending.put(State.APPLIED, Optional.of(row.toBytes()));
  }

  private List<Slice> slices() {
    return state.slices().implementing(Slice.class);
  }
}
