// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.core.internal.replica.transaction.TransactionCounts;
import io.pawl.core.internal.replica.transaction.TransactionMemory;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Sealer;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The attempts at one transaction or read. The function runs again only once its last run is
 * certain never to commit. After a lost response, an election or a key rotation, that run is
 * proposed again under the same request id, so the caller gets the value of the run that has
 * committed.
 *
 * <p>A transaction's first attempt usually skips the read barrier (ADR 0112). Its run is then
 * <em>unconfirmed</em>, because it may have read stale rows. A commit confirms it, since the commit
 * rule checks every read. Any other outcome needs a barrier before it may reach the caller.
 */
final class TransactionAttempts<T> implements Call.Body<T> {
  private final CallMode mode;
  private final Run.Function<T> function;
  private final Executor applicationThreads;
  private final TransactionMemory.Share memory;
  private final TransactionCounts counts;
  private final Claimant claimant = new Claimant();

  /** The run that is being committed. It holds its share of the memory. */
  private final AtomicReference<@Nullable Pending<T>> pending = new AtomicReference<>();

  private static final class Pending<T> {
    final CompletableFuture<T> result;
    final Changes changes;
    final boolean isConfirmed;
    private @Nullable Commit encrypted;
    private @Nullable DekId storageKey;

    Pending(CompletableFuture<T> result, Changes changes, boolean isConfirmed) {
      this.result = result;
      this.changes = changes;
      this.isConfirmed = isConfirmed;
    }

    /** Encrypts again only after a rotation, so that retries add little to an overloaded node. */
    synchronized Commit toCommit(Sealer sealer, Optional<Long> claim) {
      if (encrypted == null || !sealer.key().equals(storageKey)) {
        encrypted = changes.toCommit(sealer, claim);
        storageKey = sealer.key();
      }
      return encrypted;
    }
  }

  TransactionAttempts(
      CallMode mode,
      Run.Function<T> function,
      Executor applicationThreads,
      TransactionMemory.Share memory,
      TransactionCounts counts) {
    this.mode = mode;
    this.function = function;
    this.applicationThreads = applicationThreads;
    this.memory = memory;
    this.counts = counts;
  }

  @Override
  public boolean needsBarrier(Replica replica, boolean isRetry) {
    return switch (mode) {
      case TRANSACT -> isRetry || !replica.consensus().freshness().isProbablyCurrent();
      case READ -> true;
      case READ_STALE -> false;
    };
  }

  @Override
  public CompletableFuture<T> run(Replica replica, Attempt attempt) {
    checkState(
        !replica.catalog().slices().implementing(CommitSlice.class).isEmpty(),
        "This node's catalog has no transactions.");
    if (mode == CallMode.READ_STALE && !replica.consensus().freshness().canServeStaleReads()) {
      return catchUpOnce(attempt).thenCompose(caughtUp -> runAndCommit(replica, attempt));
    }
    return pending.get() == null ? runAndCommit(replica, attempt) : commit(replica, attempt);
  }

  private static CompletableFuture<Void> catchUpOnce(Attempt attempt) {
    return attempt
        .catchUp()
        .exceptionally(
            noQuorum -> {
              throw LogError.NO_LEADER.fault(
                  "This node may have lost rows that it has served before its restart or repair. Even a stale read therefore needs a quorum once.");
            });
  }

  private CompletableFuture<T> runAndCommit(Replica replica, Attempt attempt) {
    attempt.waitFor("The function is still running.");
    return CompletableFuture.supplyAsync(() -> runAndConclude(replica, attempt), applicationThreads)
        .thenCompose(outcome -> outcome)
        .whenComplete((value, thrown) -> releaseUnlessPending());
  }

  /**
   * Concludes on the function's thread too. If the function has thrown, a future calls the
   * exception's {@code toString}, which is application code and may block.
   */
  private CompletableFuture<T> runAndConclude(Replica replica, Attempt attempt) {
    if (mode != CallMode.TRANSACT || attempt.hasCaughtUp()) {
      Run.Finished<T> run = runFunction(replica, attempt, Optional.empty());
      return run.toCommit().isEmpty() ? deliver(run, attempt) : tryCommit(run, replica, attempt);
    }
    CompletableFuture<Void> readRowsChanged = new CompletableFuture<>();
    Run.Finished<T> run;
    try {
      run = runFunction(replica, attempt, Optional.of(readRowsChanged));
    } catch (Fault fault) {
      throw attempt.wouldReportNoEffect(fault) ? retryWithBarrier() : fault;
    }
    return run.toCommit().isEmpty()
        ? confirm(run, readRowsChanged, attempt)
        : tryCommit(run, replica, attempt);
  }

  private Run.Finished<T> runFunction(
      Replica replica, Attempt attempt, Optional<CompletableFuture<Void>> readRowsChanged) {
    Scheduler clock = replica.ports().scheduler();
    long start = clock.nanos();
    Run.Finished<T> run =
        Run.of(
            function,
            new Run.Context(
                mode.access,
                replica.storage().transactions(),
                replica.keys().cipher(),
                memory,
                attempt::hasCallEnded,
                readRowsChanged));
    claimant.recordRun(Duration.ofNanos(clock.nanos() - start));
    return run;
  }

  /** Delivers a run's outcome if its rows are still the same once the member has caught up. */
  private CompletableFuture<T> confirm(
      Run.Finished<T> run, CompletableFuture<Void> readRowsChanged, Attempt attempt) {
    Executor threads = run.result().isCompletedExceptionally() ? applicationThreads : Runnable::run;
    // Start the barrier inside a future, so that the trigger is removed whatever fails.
    return CompletableFuture.runAsync(memory::startWait, Runnable::run)
        .thenCompose(counted -> attempt.catchUp())
        .thenApply(caughtUp -> readRowsChanged.isDone())
        .whenComplete(
            (hasChanged, thrown) -> readRowsChanged.complete(null)) // Removes the trigger.
        .thenComposeAsync(
            hasChanged -> hasChanged ? failedFuture(retryWithBarrier()) : deliver(run, attempt),
            threads);
  }

  /** Makes the call start over, with a read barrier. */
  private static Fault retryWithBarrier() {
    return ClusterError.NODE_NOT_READY.fault("The function may have read stale rows.");
  }

  /** The function's own exception is final, even if it looks like one that Pawl retries. */
  private CompletableFuture<T> deliver(Run.Finished<T> run, Attempt attempt) {
    return run.result()
        .whenComplete(
            (value, thrown) ->
                Optional.ofNullable(thrown).map(Threads::causeOf).ifPresent(attempt::failCall));
  }

  private CompletableFuture<T> tryCommit(Run.Finished<T> run, Replica replica, Attempt attempt) {
    Changes changes = run.toCommit().orElseThrow();
    Optional<Claimant.Wanted> heldBack = claimant.keysIfHeldBack(changes, replica);
    if (heldBack.isPresent()) {
      return runAgainAfter(claimant.awaitTurn(heldBack.get(), replica, attempt), replica, attempt);
    }
    if (run.isDoomed()) {
      return runAgainAfter(claimant.afterLoss(changes, replica, attempt), replica, attempt);
    }
    // Count the writes toward the memory limit at once. Otherwise, any number of finished runs
    // could hold uncounted memory while they wait to be proposed.
    memory.startCommit(changes.commitBytes());
    pending.set(new Pending<>(run.result(), changes, attempt.hasCaughtUp()));
    return commit(replica, attempt);
  }

  /** Discards a run. The next one starts at its turn, or after a backoff if that future fails. */
  private CompletableFuture<T> runAgainAfter(
      CompletableFuture<Void> turn, Replica replica, Attempt attempt) {
    pending.set(null);
    memory.release();
    counts.countConflict();
    return turn.thenCompose(begun -> runAndCommit(replica, attempt));
  }

  /**
   * Proposes the commit from one of Pawl's threads, because the application may interrupt the
   * function's thread.
   */
  private CompletableFuture<T> commit(Replica replica, Attempt attempt) {
    return attempt.inBackground(() -> propose(replica, attempt));
  }

  /**
   * Encrypts and proposes the pending run. The callbacks read it from {@code pending} instead of
   * capturing it, so that its writes can be garbage collected as soon as the call ends.
   */
  private CompletableFuture<T> propose(Replica replica, Attempt attempt) {
    attempt.waitFor("This member is still waiting for the KEK, or to register its epoch.");
    return replica
        .keys()
        .cipher()
        .sealer(attempt)
        .thenApply(sealer -> pendingRun().toCommit(sealer, claimant.claimId()))
        .thenCompose(attempt::submit)
        .thenCompose(result -> afterResponse(result, replica, attempt));
  }

  /** Runs on the log's thread, so that a successful commit needs no further change of threads. */
  private CompletableFuture<T> afterResponse(Result result, Replica replica, Attempt attempt) {
    if (isConflict(result)) {
      return attempt.inBackground(
          () ->
              runAgainAfter(
                  claimant.afterLoss(pendingRun().changes, replica, attempt), replica, attempt));
    }
    try {
      replica.consensus().freshness().recordAcknowledged(result.orThrow().revision());
    } catch (Fault refusal) {
      // On the current rows, the function might not write what a full store has refused.
      if (!pendingRun().isConfirmed && attempt.wouldReportNoEffect(refusal)) {
        pending.set(null);
        memory.release();
        throw retryWithBarrier();
      }
      throw refusal;
    }
    claimant.recordCommit();
    counts.countCommit();
    return pendingRun().result;
  }

  private Pending<T> pendingRun() {
    return requireNonNull(pending.get(), "The call has ended.");
  }

  private static boolean isConflict(Result result) {
    return result instanceof Result.Refused refused
        && refused.sentinel() == CoreError.TRANSACTION_CONFLICT;
  }

  /** Frees the run, its memory and its claim. Call this once the call has ended. */
  void close() {
    pending.set(null);
    memory.close();
    claimant.release();
  }

  private void releaseUnlessPending() {
    if (pending.get() == null) {
      memory.release();
    }
  }
}
