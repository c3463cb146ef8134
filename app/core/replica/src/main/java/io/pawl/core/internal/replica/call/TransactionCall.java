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
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.seal.Sealer;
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
/// Both ways back fail the current *attempt*, and [Call#attemptUntilDone] starts the next one after
/// a backoff. That is the retry loop. An attempt uses [#runAgain] instead if it has a better thing
/// to wait for than a backoff, such as its turn. Two rules make both safe:
///
/// - **The function runs again only once its last run can no longer commit.** Until then, that run
///   stays [#pending], and each attempt proposes it under the same request ID. The state machine
///   applies an ID at most once.
/// - **No outcome that rests on stale rows reaches the caller.** A first attempt usually skips the
///   barrier, so its run is *unconfirmed*. A commit confirms it, because the members check every
///   read. Any other outcome must wait for a barrier after all.
///
/// The [Call] has the deadline and the backoff, and it alone knows whether a proposal may have
/// taken effect. A first reading can skip [#claimant] and [#pendingWrites], which let the
/// transactions of a contended row take turns, [#memory], which limits the heap that they hold, and
/// [#observer], which only a simulation uses.
///
/// ## Threads
///
/// Each step returns a future for the rest of its attempt, so no thread waits, and a simulation can
/// run this class. One step runs at a time. The function runs on one of the application's threads,
/// which for a blocking call is the caller's. Sealing and proposing move to one of Pawl's threads,
/// because the application may interrupt its own, and the log must not be interrupted. The response
/// is handled on the log's thread, and a retry begins on the timer's. [Calls] passes the outcome to
/// the application on another of its threads.
final class TransactionCall<T> {
  /// For fewer conflicts, a short backoff is cheaper than a claim, which takes a log entry.
  static final int CONFLICTS_PER_CLAIM = 3;

  /// A key may be rotated and retired while this member prepares to encrypt under it.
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
  record Shared(
      WaitingLine line,
      PendingWrites pendingWrites,
      TransactionMemory memory,
      TransactionCounts counts) {}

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
    this.claimant = new Claimant(shared.line());
    this.pendingWrites = shared.pendingWrites().newShare();
    this.memory = shared.memory().newShare();
    this.counts = shared.counts();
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
    call.onEnd(this::releaseAll);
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
        .exceptionally(noQuorum -> {
          throw LogError.NO_LEADER.fault(
              "This node may have lost rows that it has served before its restart or repair. Even a stale read therefore needs a quorum once.");
        });
  }

  // Step 2: the function.

  /// Examines the run's outcome on the function's thread too. If the function has thrown, a future
  /// calls the exception's `toString`, which is application code and may block.
  private CompletableFuture<T> run(Replica replica) {
    call.requireNotEnded();
    call.describeWait("The function is still running.");
    CompletableFuture<Void> readRowsChanged = new CompletableFuture<>();
    return CompletableFuture.supplyAsync(
            () -> runOnThisThread(replica, readRowsChanged), functionThreads)
        .thenCompose(rest -> rest)
        .whenComplete((value, thrown) -> readRowsChanged.complete(null)); // Removes the trigger.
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
    Optional<WantedKeys> claimedByOthers = claimant.keysIfHeldBack(changes, replica);
    if (claimedByOthers.isPresent()) {
      counts.countConflict();
      return runInTurn(replica, Discard.ROWS_CLAIMED, claimedByOthers.get());
    }
    if (claimant.claimId().isEmpty() && pendingWrites.isOutnumbered(changes)) {
      counts.countConflict();
      return runInTurn(replica, Discard.CONFLICT, WantedKeys.covering(changes));
    }
    if (run.isDoomed()) {
      return afterConflict(replica, changes); // The members would only refuse its commit.
    }
    // Count the writes toward the memory limit at once. Otherwise, any number of finished runs
    // could hold uncounted memory while they wait to be proposed.
    memory.startCommit(changes.commitBytes());
    pendingWrites.startCommit(changes);
    pending = new PendingRun<>(run.result(), changes, isConfirmed, replica);
    return commit(replica);
  }

  private Run.Finished<T> callFunction(Replica replica, Optional<CompletableFuture<Void>> trigger) {
    Run.Context context =
        new Run.Context(mode.access, replica.transactions(), memory, this::hasEnded, trigger);
    observer.onRun();
    long start = call.scheduler().nanos();
    Run.Finished<T> run = Run.execute(function, context);
    claimant.recordRun(Duration.ofNanos(call.scheduler().nanos() - start));
    return run;
  }

  private boolean hasEnded() {
    checkInterrupt.run();
    return call.hasEnded();
  }

  /// Delivers the result of an unconfirmed run without writes, unless it has read a stale row.
  private CompletableFuture<T> confirm(
      Replica replica, CompletableFuture<T> result, CompletableFuture<Void> readRowsChanged) {
    memory.startWait();
    // A blocked caller that has left runs no further task, so the trigger would stay for good.
    call.onEnd(() -> readRowsChanged.complete(null));
    Executor threads = result.isCompletedExceptionally() ? functionThreads : Runnable::run;
    return barrier(replica)
        .thenApply(passed -> readRowsChanged.isDone())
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
        .active(call)
        .thenApply(sealer -> pendingRun().seal(sealer, claimant.claimId()));
  }

  private CompletableFuture<T> afterResponse(Replica replica, Result response) {
    if (isConflict(response)) {
      return call.inBackground(() -> afterConflict(replica, pendingRun().changes));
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

  /// The function's own exception is final, even if it looks like one that Pawl retries.
  private CompletableFuture<T> outcomeOf(CompletableFuture<T> result) {
    return result.whenComplete(
        (value, thrown) -> Optional.ofNullable(thrown).ifPresent(call::fail));
  }

  // What follows a run that has not committed.

  /// Fails the attempt, so that the loop backs off and runs the function again.
  private CompletableFuture<T> afterConflict(Replica replica, Changes changes) {
    counts.countConflict();
    if (conflicts.incrementAndGet() % CONFLICTS_PER_CLAIM == 0) {
      return runInTurn(replica, Discard.CONFLICT, WantedKeys.covering(changes));
    }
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
    return wait.get().thenCompose(waited -> run(replica));
  }

  /// Handles any failure of a run or its commit, other than a conflict. The run stays pending if
  /// the loop will retry, or if an earlier attempt may have committed it.
  private CompletableFuture<T> afterRefusal(Replica replica, Fault refusal, boolean isConfirmed) {
    if (isConfirmed || call.isRetryable(refusal) || call.isInDoubt()) {
      return failedFuture(refusal);
    }
    // On current rows, the function might stay within a limit, or not write to a full store.
    return runAgain(replica, Discard.ROWS_MAY_BE_STALE, () -> barrier(replica));
  }

  /// Runs the function again in a recovered cluster, unless it may have committed in the old one.
  private CompletableFuture<T> afterRecovery(Replica replica) {
    if (call.isInDoubt()) {
      throw CoreError.REQUEST_FORGOTTEN.fault("The cluster was recovered during the commit.");
    }
    return afterConflict(replica, pendingRun().changes);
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

  /// A run that is being committed, with the value that its caller then gets.
  ///
  /// All attempts to commit it use one request ID, however often they are refused. A refused
  /// ciphertext may have been seen on the network, and must not take effect beside a later one.
  private static final class PendingRun<T> {
    private final CompletableFuture<T> result;
    private final Changes changes;
    private final boolean isConfirmed;
    private final ClusterId cluster;
    private final RequestId id;
    private @Nullable Proposal sealed;
    private @Nullable DekId key;

    PendingRun(CompletableFuture<T> result, Changes changes, boolean isConfirmed, Replica replica) {
      this.result = result;
      this.changes = changes;
      this.isConfirmed = isConfirmed;
      this.cluster = replica.clusterId();
      this.id = replica.consensus().newRequestId();
    }

    /// Whether the versions that the run read have a meaning in a cluster. A version is a revision,
    /// and a cluster that was recovered may use the same revision for another write.
    boolean canCommitIn(ClusterId target) {
      return cluster.equals(target);
    }

    /// Encrypts again only after a rotation, so that retries add little to an overloaded node.
    synchronized Proposal seal(Sealer sealer, Optional<Long> claim) {
      if (sealed == null || !sealer.key().equals(key)) {
        sealed = SealedCommand.seal(id, changes.toCommit(claim), sealer);
        key = sealer.key();
      }
      return sealed;
    }
  }
}
