// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.database;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Comparators;
import io.pawl.core.internal.replica.cluster.Upgrades;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.registry.Register;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.RegistrationOutcome;
import io.pawl.ports.peers.Report;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * An application's encrypted, replicated tables. Every call works on any member. Thread-safe.
 *
 * <pre>{@code
 * static final Table<String, Long> VISITS = Table.of("visit", Codec.UTF_8, Codec.LONG);
 *
 * long visits = database.transact(tx -> {
 *   long count = tx.get(VISITS, page).orElse(0L) + 1;
 *   tx.put(VISITS, page, count);
 *   return count;
 * }).join();
 * }</pre>
 *
 * <p>A call waits out conflicts, elections, repairs and key rotations for 30 seconds, and then
 * fails with a {@link Fault}. <b>A call that has failed had no effect, unless the fault is {@code
 * OUTCOME_UNKNOWN}.</b> Canceling its future leaves the outcome unknown too.
 *
 * <p>No method blocks, so the same calls run in a single-threaded simulation. On a node, functions
 * and callbacks run on threads of their own, and may block.
 */
public final class Database {
  /** Timers count nanoseconds, which a much longer timeout would overflow. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(36_500);

  private final Calls calls;

  /** For the wiring. An application gets its database from a node or a simulation. */
  public Database(Calls calls) {
    this.calls = calls;
  }

  /**
   * Runs a function as a strictly serializable transaction, and completes with its value. The
   * transaction takes effect at most once, at one instant during this call. If it only reads, it
   * writes no log entry.
   *
   * <p>The function runs only on this member, and may use clocks and randomness. If it throws,
   * nothing is written, and the future fails with its exception. <b>It may run several times,</b>
   * above all after a conflict, so act on its value instead of causing side effects in it.
   *
   * @throws IllegalStateException if called from the function of another transaction
   */
  public <T> CompletableFuture<T> transact(Transaction.Function<T> function) {
    return transact(Calls.TIMEOUT, function);
  }

  /**
   * Like {@link #transact(Transaction.Function)}, with another deadline. When it passes, the future
   * fails with {@code TRANSACTION_TIMED_OUT}, or with {@code OUTCOME_UNKNOWN} if a commit is under
   * way.
   */
  public <T> CompletableFuture<T> transact(Duration timeout, Transaction.Function<T> function) {
    Run.requireNoneOnThisThread();
    StackReserve.require(); // This thread starts a read barrier, which other calls share.
    return calls.transact(Comparators.min(timeout, MAX_TIMEOUT), requireNonNull(function));
  }

  /** Like {@link #transact(Transaction.Function)}, for a function without a result. */
  public CompletableFuture<Void> run(Transaction.Action action) {
    return run(Calls.TIMEOUT, action);
  }

  /** Like {@link #transact(Duration, Transaction.Function)}, for a function without a result. */
  @SuppressWarnings("NullAway") // Null is the only value of Void.
  public CompletableFuture<Void> run(Duration timeout, Transaction.Action action) {
    return transact(
        timeout,
        tx -> {
          action.run(tx);
          return null;
        });
  }

  /**
   * Registers an epoch for a writer outside the cluster. Members register their own. Fails with
   * {@code SLOT_TAKEN}, {@code EPOCH_ROLLBACK} or {@code WRITER_CLONED} if the registry refuses it.
   */
  public CompletableFuture<RegistrationOutcome.Accepted> registerWriter(Registration registration) {
    return calls.run(
        (member, call) ->
            call.propose(new Register(registration))
                .thenApply(result -> result.orThrow().registration().orElseThrow()));
  }

  public Keys keys() {
    return new Keys(calls);
  }

  /** Asks every member for its status. */
  public CompletableFuture<List<Report>> members() {
    return calls.run((member, call) -> member.cluster().memberStatuses());
  }

  /** Removes a member for good, by its id. It may be down. */
  public CompletableFuture<Void> removeMember(String id) {
    return members()
        .thenCompose(
            members -> {
              checkArgument(
                  members.stream().anyMatch(it -> it.member().id().equals(id)),
                  "No member has the id %s. Take one from members().",
                  id);
              return calls.run(
                  (member, call) -> call.stepOutsideLog(() -> member.cluster().remove(id)));
            });
  }

  /**
   * Raises the cluster version once all members run a newer release of Pawl. Until then, they can
   * return to the previous one. A new release of the application needs no such step.
   */
  public CompletableFuture<Upgrades.Upgraded> upgrade() {
    return calls.run((member, call) -> new Upgrades(member.cluster()).upgrade(call));
  }
}
