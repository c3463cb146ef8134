// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica.database;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.replica.Replica;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.log.LogError;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the calls of a node's {@link Database}, and keeps the application's code off Pawl's threads.
 * This class is for the wiring. Thread-safe.
 */
public final class Calls {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Limits the transactions that wait for the log. Proposing one takes several times its size. */
  private static final int MAX_PENDING_BYTES = 4 * Transaction.MAX_COMMIT_BYTES;

  private final Supplier<Replica> serving;
  private final Scheduler scheduler;
  private final Entropy entropy;
  private final Executor applicationThreads;
  private final Semaphore pendingBytes = new Semaphore(MAX_PENDING_BYTES);

  /** In the order of their start, so that a simulation aborts them in the same order every time. */
  private final Set<Call<?>> running = Collections.synchronizedSet(new LinkedHashSet<>());

  private volatile Optional<Fault> abortReason = Optional.empty();

  /**
   * @param serving returns the serving member, or throws why there is none
   * @param applicationThreads runs the application's functions and callbacks, even after {@link
   *     #abort}
   */
  public Calls(
      Supplier<Replica> serving,
      Scheduler scheduler,
      Entropy entropy,
      Executor applicationThreads) {
    this.serving = serving;
    this.scheduler = scheduler;
    this.entropy = entropy;
    this.applicationThreads = applicationThreads;
  }

  <T> CompletableFuture<T> transact(Duration timeout, Transaction.Function<T> function) {
    return start(
        new Call.Policy(
            Set.of(CoreError.TRANSACTION_CONFLICT),
            timeout,
            Duration.ZERO,
            CoreError.TRANSACTION_TIMED_OUT),
        new TransactionAttempts<>(function, applicationThreads, pendingBytes));
  }

  /** Runs a query once the member has applied every acknowledged write. */
  public <T> CompletableFuture<T> query(Function<Replica, T> query) {
    return run((member, call) -> completedFuture(query.apply(member)));
  }

  /** Runs a call whose attempts are short. */
  <T> CompletableFuture<T> run(Call.Body<T> body) {
    return start(
        new Call.Policy(Set.of(), TIMEOUT, Duration.ofMinutes(1), LogError.OVERLOADED), body);
  }

  /** Runs a call whose attempts may take long, and also retries after these refusals. */
  <T> CompletableFuture<T> runLong(Set<Sentinel> transients, Call.Body<T> body) {
    return start(
        new Call.Policy(transients, TIMEOUT, Duration.ofHours(1), LogError.OVERLOADED), body);
  }

  private <T> CompletableFuture<T> start(Call.Policy policy, Call.Body<T> body) {
    Call<T> call = new Call<>(serving, scheduler, entropy, policy, body);
    CompletableFuture<T> result =
        call.outcome().whenCompleteAsync((value, thrown) -> {}, applicationThreads);
    // A caller who cancels the future stops the retries.
    var unused = result.whenComplete(call::end);

    running.add(call);
    call.onEnd(() -> running.remove(call));
    abortReason.ifPresentOrElse(call::fail, call::start);
    return result;
  }

  /** Fails all current and future calls. The node calls this when it stops. */
  public void abort(Fault reason) {
    abortReason = Optional.of(reason);
    List.copyOf(running).forEach(call -> call.fail(reason));
  }
}
