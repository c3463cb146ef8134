// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.call.CallObserver.Discard;
import io.pawl.core.internal.replica.cluster.Freshness;
import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.core.internal.replica.transaction.TransactionCounts;
import io.pawl.core.internal.replica.transaction.TransactionMemory;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One transaction or read, from its first step to its last. Thread-safe.
///
/// Pawl uses optimistic concurrency control. A function *runs* on this member's own rows, without
/// locks, and its reads and writes are only recorded. They then enter the log as one commit, which
/// every member accepts only if the rows that were read are unchanged. If they have changed, the
/// function runs again.
///
/// ```
///      +--> 1. barrier    Wait until this member has applied every acknowledged write.
///      |         |
///      |         v
///      |    2. run -----------> no writes: return the function's result
///      |         |
///      |         v
///      |    3. seal       Encrypt the reads and writes with a registered nonce.   <--+
///      |         |                                                                   |
///      |         v                                                                   |
///      +--- 4. propose ------------ no leader, no response, or a rotated key --------+
///   conflict     |
///                v
///            committed: return the function's result
/// ```
///
/// Both ways back fail the current *attempt*. The only retry loop, [Call#attemptUntilDone], then
/// starts the next one after a backoff. One attempt can also have several *runs*: [#runAgain]
/// repeats the function without a backoff, once the run has had to wait for something else, such as
/// its turn. [#afterConflict] chooses between the two for every [Conflict]. Two rules make both
/// safe:
///
/// - **The function runs again only once its last run can no longer commit.** Until then, that run
///   stays [#pending], and each attempt proposes it under the same request ID. The state machine
///   applies an ID at most once.
/// - **No outcome that rests on stale rows reaches the caller.** A first attempt usually skips the
///   barrier, so its run is *unconfirmed*. A commit confirms it, because the members check every
///   read. Any other outcome must wait for a barrier after all.
///
/// The [Call] has the deadline and the backoff. Its [CallOutcome] alone knows whether a proposal
/// may have taken effect. A first reading can skip [#claimant] and [#pendingWrites], which let the
/// transactions of a contended row take turns, [#memory], which limits the heap that they hold, and
/// [#observer], which only a simulation uses.
///
/// ## Threads
///
/// Each step returns a future for the rest of its attempt, so thousands of transactions can wait
/// for a quorum or a turn without a thread for each. One step runs at a time. The function runs on
/// one of the application's threads, which for a blocking call is the caller's. Sealing and
/// proposing move to one of Pawl's threads, because the application may interrupt its own, and the
/// log must not be interrupted. The response is handled on the log's thread, and a retry begins on
/// the timer's. [Calls] passes the outcome to the application on another of its threads.
final class TransactionCall<T> {
  /// For fewer conflicts, a short backoff is cheaper than a claim, which takes a log entry.
  static final int CONFLICTS_PER_CLAIM = 3;

  /// The failures that only a transaction retries. `KEY_UNKNOWN` is among them, because a key may
  /// be rotated and retired while this member prepares to encrypt under it.
  private static final Set<Sentinel> RETRIED_IF_WRITING =
      Set.of(CoreError.TRANSACTION_CONFLICT, CoreError.READ_EXPIRED, CoreError.KEY_UNKNOWN);

  private final Call<T> call;
  private final CallMode mode;
  private final Run.Function<T> function;
  private final Executor functionThreads;
  private final Runnable checkInterrupt;
  private final Claimant claimant;
  private final PendingWrites.Share pendingWrites;
  private final TransactionMemory.Share memory;
  private final TransactionCounts counts;
  private final CallObserver.Runs observer;

  /// The run that is being committed. Null until the function has written, and after a conflict.
  private volatile @Nullable PendingRun<T> pending;

  private volatile boolean hasPassedBarrier;
  private final AtomicInteger conflicts = new AtomicInteger();

  /// What the transactions of one node share.
  static final class Shared {
    final WaitingLine line;
    final PendingWrites pendingWrites = new PendingWrites();
    final TransactionMemory memory = new TransactionMemory();
    final TransactionCounts counts = new TransactionCounts();

    Shared(Scheduler clock) {
      this.line = new WaitingLine(clock);
    }
  }

  /// Why a run cannot commit, or is too unlikely to.
  private sealed interface Conflict {
    /// A row that the run has read has changed since.
    record RowsChanged(Changes changes) implements Conflict {}

    /// Several of this node's transactions are committing a write to a row that the run has read.
    record RowsCrowded(Changes changes) implements Conflict {}

    /// It is another transaction's turn on these keys.
    record RowsClaimed(WantedKeys keys) implements Conflict {}
  }

  /// @param call must follow [#policy]
  /// @param checkInterrupt runs before each read and write of the function, and may end the call
  TransactionCall(
      Call<T> call,
      CallMode mode,
      Run.Function<T> function,
      Executor functionThreads,
      Runnable checkInterrupt,
      Shared shared,
      CallObserver.Runs observer) {
    this.call = call;
    this.mode = mode;
    this.function = function;
    this.functionThreads = functionThreads;
    this.checkInterrupt = checkInterrupt;
    this.claimant = new Claimant(shared.line);
    this.pendingWrites = shared.pendingWrites.newShare();
    this.memory = shared.memory.newShare();
    this.counts = shared.counts;
    this.observer = observer;
  }

  static Call.Policy policy(CallMode mode, Duration timeout) {
    return new Call.Policy(
        mode == CallMode.TRANSACT ? RETRIED_IF_WRITING : Set.of(),
        timeout,
        /* grace= */ Duration.ZERO,
        CoreError.TRANSACTION_TIMED_OUT);
  }

  void start() {
    call.outcome().onEnd(this::releaseAll);
    call.attemptUntilDone(this::attempt);
  }

  private CompletableFuture<T> attempt(Replica replica) {
    boolean mayStillCommit = pending != null;
    return barrierIfNeeded(replica)
        .thenCompose(_ -> mayStillCommit ? commit(replica) : run(replica))
        .whenComplete((_, failure) -> {
          if (failure != null && pending == null) {
            memory.release(); // A run may have failed halfway.
          }
        });
  }

  // Step 1: the read barrier.

  private CompletableFuture<Void> barrierIfNeeded(Replica replica) {
    Freshness freshness = replica.consensus().freshness();
    return switch (mode) {
      case TRANSACT ->
          call.isRetry() || !freshness.isProbablyCurrent()
              ? barrier(replica)
              : completedFuture(null);
      case READ -> barrier(replica);
      case READ_STALE ->
          freshness.canServeStaleReads() ? completedFuture(null) : barrierAfterRestart(replica);
    };
  }

  private CompletableFuture<Void> barrier(Replica replica) {
    return call.barrier(replica).thenRun(() -> hasPassedBarrier = true);
  }

  private CompletableFuture<Void> barrierAfterRestart(Replica replica) {
    return barrier(replica)
        .exceptionally(_ -> {
          throw LogError.NO_LEADER.fault(
              "This node may have lost rows that it has served before its restart or repair. Even a stale read therefore needs a quorum once.");
        });
  }

  // Step 2: the function.

  /// Runs the function, and continues with whatever its outcome calls for. That outcome is examined
  /// on the function's thread too: if the function has thrown, a future calls the exception's
  /// `toString`, which is application code and may block.
  private CompletableFuture<T> run(Replica replica) {
    call.outcome().requireNotEnded();
    call.describeWait("The function is still running.");
    CompletableFuture<Void> readRowsChanged = new CompletableFuture<>();
    return CompletableFuture.supplyAsync(
            () -> runOnThisThread(replica, readRowsChanged), functionThreads)
        .thenCompose(rest -> rest)
        .whenComplete((_, _) -> readRowsChanged.complete(null)); // Removes the trigger.
  }

  private CompletableFuture<T> runOnThisThread(
      Replica replica, CompletableFuture<Void> readRowsChanged) {
    boolean isConfirmed = hasPassedBarrier || mode == CallMode.READ_STALE;
    Run.Finished<T> run;
    try {
      run = callFunction(replica, isConfirmed ? Optional.empty() : Optional.of(readRowsChanged));
    } catch (Fault refusal) {
      return afterRefusal(replica, refusal, isConfirmed);
    }
    if (observer.forcesRerun()) {
      discardRun(Discard.FORCED);
      return runOnThisThread(replica, readRowsChanged);
    }
    if (run.toCommit().isEmpty()) {
      return isConfirmed
          ? outcomeOf(run.result())
          : confirm(replica, run.result(), readRowsChanged);
    }

    Changes changes = run.toCommit().get();
    observer.onChanges(changes);
    Optional<Conflict> conflict = foreseeConflict(replica, changes, run.isDoomed());
    if (conflict.isPresent()) {
      return afterConflict(replica, conflict.get());
    }
    // Count the writes toward the memory limit at once. Otherwise, any number of finished runs
    // could hold uncounted memory while they wait to be proposed.
    memory.startCommit(changes.commitBytes());
    pendingWrites.startCommit(changes);
    PendingRun<T> started = new PendingRun<>(run.result(), changes, isConfirmed, replica);
    pending = started;
    observer.onCommitStart(started.id);
    return commit(replica);
  }

  /// Finds a conflict before the commit is proposed, which saves a log entry. Safety does not
  /// depend on this, because the members check every commit.
  private Optional<Conflict> foreseeConflict(Replica replica, Changes changes, boolean isDoomed) {
    Optional<WantedKeys> claimed = claimant.keysIfHeldBack(changes, replica);
    if (claimed.isPresent()) {
      return Optional.of(new Conflict.RowsClaimed(claimed.get()));
    }
    if (claimant.claimId().isEmpty() && pendingWrites.isOutnumbered(changes)) {
      return Optional.of(new Conflict.RowsCrowded(changes));
    }
    return isDoomed ? Optional.of(new Conflict.RowsChanged(changes)) : Optional.empty();
  }

  private Run.Finished<T> callFunction(Replica replica, Optional<CompletableFuture<Void>> trigger) {
    Run.Context context =
        new Run.Context(
            mode.access(), replica.transactions(), memory, this::mustStop, trigger, observer);
    observer.onRun();
    long start = call.scheduler().nanos();
    Run.Finished<T> run = Run.execute(function, context);
    claimant.recordRun(Duration.ofNanos(call.scheduler().nanos() - start));
    return run;
  }

  /// Whether the function must stop, because the call has ended or is interrupted just now.
  private boolean mustStop() {
    checkInterrupt.run();
    return call.outcome().hasEnded();
  }

  /// Confirms a run without writes: passes the barrier, and then delivers the result unless a row
  /// that the run read has changed meanwhile. In that case, the function runs again.
  private CompletableFuture<T> confirm(
      Replica replica, CompletableFuture<T> result, CompletableFuture<Void> readRowsChanged) {
    memory.startWait();
    // The trigger is normally removed after the last step. That step never runs if it is meant for
    // the thread of a blocking call that has already returned.
    call.outcome().onEnd(() -> readRowsChanged.complete(null));
    // An exception must be delivered by one of the application's threads, as `run` explains.
    Executor threads = result.isCompletedExceptionally() ? functionThreads : Runnable::run;
    return barrier(replica)
        .thenApply(_ -> readRowsChanged.isDone())
        .thenComposeAsync(
            wasStale ->
                wasStale
                    ? runAgain(replica, Discard.ROWS_MAY_BE_STALE, () -> completedFuture(null))
                    : outcomeOf(result),
            threads);
  }

  // Steps 3 and 4: seal and propose.

  private CompletableFuture<T> commit(Replica replica) {
    return call.inBackground(() -> {
      if (!pendingRun().canCommitIn(replica.clusterId())) {
        return afterRecovery(replica);
      }
      return call.propose(replica, () -> seal(replica))
          .thenCompose(response -> afterResponse(replica, response));
    });
  }

  private CompletableFuture<Proposal> seal(Replica replica) {
    call.describeWait("This member is still waiting for the KEK, or to register its epoch.");
    return replica
        .keys()
        .sealers()
        .active(call.background())
        .thenApply(sealer -> pendingRun().seal(sealer, claimant.claimId()));
  }

  private CompletableFuture<T> afterResponse(Replica replica, Result response) {
    if (isConflict(response)) {
      return call.inBackground(
          () -> afterConflict(replica, new Conflict.RowsChanged(pendingRun().changes)));
    }
    try {
      replica.consensus().freshness().recordAcknowledged(response.orThrow().revision());
    } catch (Fault refusal) {
      return afterRefusal(replica, refusal, pendingRun().isConfirmed);
    }
    claimant.recordCommit();
    counts.countCommit();
    return outcomeOf(pendingRun().result);
  }

  private static boolean isConflict(Result response) {
    return response instanceof Result.Refused refused
        && refused.sentinel() == CoreError.TRANSACTION_CONFLICT;
  }

  /// Ends the attempt with the function's result. If the function has thrown, this fails the call
  /// at once, because the retry loop could mistake the exception for one of Pawl's transient
  /// failures.
  private CompletableFuture<T> outcomeOf(CompletableFuture<T> result) {
    return result.whenComplete(
        (_, thrown) -> Optional.ofNullable(thrown).ifPresent(call.outcome()::fail));
  }

  // What follows a run that has not committed.

  /// Takes a turn if the rows are contended, and otherwise backs off.
  private CompletableFuture<T> afterConflict(Replica replica, Conflict conflict) {
    counts.countConflict();
    return switch (conflict) {
      case Conflict.RowsClaimed(WantedKeys keys) -> runInTurn(replica, Discard.ROWS_CLAIMED, keys);
      case Conflict.RowsCrowded(Changes changes) ->
          runInTurn(replica, Discard.CONFLICT, WantedKeys.covering(changes));
      case Conflict.RowsChanged(Changes changes) ->
          conflicts.incrementAndGet() % CONFLICTS_PER_CLAIM == 0
              ? runInTurn(replica, Discard.CONFLICT, WantedKeys.covering(changes))
              : backOff();
    };
  }

  /// Discards the last run and fails the attempt, so that the next attempt runs the function again.
  private CompletableFuture<T> backOff() {
    discardRun(Discard.CONFLICT);
    return failedFuture(
        CoreError.TRANSACTION_CONFLICT.fault("Another transaction has changed the same rows."));
  }

  /// Claims the contended rows, and runs again once the others must let this transaction go first.
  private CompletableFuture<T> runInTurn(Replica replica, Discard reason, WantedKeys keys) {
    return runAgain(replica, reason, () -> claimant.awaitTurn(keys, call, replica));
  }

  /// Discards the last run, waits for something, and runs the function again in the same attempt.
  private CompletableFuture<T> runAgain(
      Replica replica, Discard reason, Supplier<CompletableFuture<Void>> wait) {
    discardRun(reason);
    return wait.get().thenCompose(_ -> run(replica));
  }

  /// Handles any failure of a run or its commit, other than a conflict. The run stays pending if
  /// the loop will retry, or if an earlier attempt may have committed it.
  private CompletableFuture<T> afterRefusal(Replica replica, Fault refusal, boolean isConfirmed) {
    if (isConfirmed || call.isRetryable(refusal) || call.outcome().isInDoubt()) {
      return failedFuture(refusal);
    }
    // The refusal may be due to stale rows. On current ones, the function might stay within a size
    // limit, or not write to a full store.
    return runAgain(replica, Discard.ROWS_MAY_BE_STALE, () -> barrier(replica));
  }

  /// Runs the function again in a recovered cluster, unless it may have committed in the old one.
  private CompletableFuture<T> afterRecovery(Replica replica) {
    if (call.outcome().isInDoubt()) {
      throw CoreError.REQUEST_FORGOTTEN.fault("The cluster was recovered during the commit.");
    }
    return afterConflict(replica, new Conflict.RowsChanged(pendingRun().changes));
  }

  private void discardRun(Discard reason) {
    observer.onDiscard(reason);
    pending = null;
    pendingWrites.release();
    memory.release();
  }

  /// Runs when the call ends, which can happen during any step.
  private void releaseAll() {
    pending = null;
    pendingWrites.close();
    memory.close();
    claimant.release();
  }

  /// Steps use this instead of capturing the run, so that its writes can be garbage collected as
  /// soon as the call ends.
  private PendingRun<T> pendingRun() {
    PendingRun<T> run = pending;
    if (run == null) {
      throw new CancellationException("The call has ended.");
    }
    return run;
  }
}
