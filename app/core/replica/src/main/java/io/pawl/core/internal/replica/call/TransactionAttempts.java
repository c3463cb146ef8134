// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.core.internal.replica.transaction.TransactionCounts;
import io.pawl.core.internal.replica.transaction.TransactionMemory;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.CoreError;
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
 * The attempts at one transaction. The function runs again only once its last run is certain never
 * to commit. After a lost response, an election or a key rotation, that run is proposed again under
 * the same request id, so the caller gets the value of the run that has committed.
 */
final class TransactionAttempts<T> implements Call.Body<T> {
  private final Run.Access access;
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
    private @Nullable Commit encrypted;
    private @Nullable DekId storageKey;

    Pending(CompletableFuture<T> result, Changes changes) {
      this.result = result;
      this.changes = changes;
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
      Run.Access access,
      Run.Function<T> function,
      Executor applicationThreads,
      TransactionMemory.Share memory,
      TransactionCounts counts) {
    this.access = access;
    this.function = function;
    this.applicationThreads = applicationThreads;
    this.memory = memory;
    this.counts = counts;
  }

  @Override
  public CompletableFuture<T> run(Replica replica, Attempt attempt) {
    checkState(
        !replica.catalog().slices().implementing(CommitSlice.class).isEmpty(),
        "This node's catalog has no transactions.");
    return pending.get() == null ? runAndCommit(replica, attempt) : commit(replica, attempt);
  }

  private CompletableFuture<T> runAndCommit(Replica replica, Attempt attempt) {
    attempt.waitFor("The function is still running.");
    // Call conclude() on the function's thread too. If the function has thrown, a future calls the
    // exception's toString(), which is application code and may block.
    return CompletableFuture.supplyAsync(
            () -> conclude(runFunction(replica, attempt), replica, attempt), applicationThreads)
        .thenCompose(outcome -> outcome)
        .whenComplete((value, thrown) -> releaseUnlessPending());
  }

  private Run.Finished<T> runFunction(Replica replica, Attempt attempt) {
    Scheduler clock = replica.ports().scheduler();
    long start = clock.nanos();
    Run.Finished<T> run =
        Run.of(
            function,
            new Run.Context(
                access, replica.transactions(), replica.cipher(), memory, attempt::hasCallEnded));
    claimant.recordRun(Duration.ofNanos(clock.nanos() - start));
    return run;
  }

  private CompletableFuture<T> conclude(Run.Finished<T> run, Replica replica, Attempt attempt) {
    if (run.toCommit().isEmpty()) {
      // The function's own exception is final, even if it looks like one that Pawl retries.
      return run.result()
          .whenComplete(
              (value, thrown) ->
                  Optional.ofNullable(thrown).map(Threads::causeOf).ifPresent(attempt::failCall));
    }
    Changes changes = run.toCommit().get();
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
    pending.set(new Pending<>(run.result(), changes));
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
        .cipher()
        .sealer(attempt)
        .thenApply(sealer -> pendingRun().toCommit(sealer, claimant.claimId()))
        .thenCompose(attempt::propose)
        .thenCompose(
            result -> {
              if (isConflict(result)) {
                return runAgainAfter(
                    claimant.afterLoss(pendingRun().changes, replica, attempt), replica, attempt);
              }
              result.orThrow();
              claimant.recordCommit();
              counts.countCommit();
              return pendingRun().result;
            });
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
