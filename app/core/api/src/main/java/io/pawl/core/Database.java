// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.ClusterCalls;
import io.pawl.core.internal.replica.call.KeyCalls;
import io.pawl.domain.fault.Fault;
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
 * <p>A call is retried during conflicts, elections, repairs and key rotations for up to 30 seconds,
 * and then fails with a {@link Fault}. <b>A call that has failed had no effect, unless the fault is
 * {@code OUTCOME_UNKNOWN}.</b> Canceling its future leaves the outcome unknown too.
 *
 * <p>No method blocks, so the same calls run in a single-threaded simulation. On a node, functions
 * and callbacks run on threads of their own, and may block.
 */
public final class Database {
  private final Calls calls;
  private final ClusterCalls cluster;
  private final Keys keys;

  Database(Calls calls) {
    this.calls = calls;
    this.cluster = new ClusterCalls(calls);
    this.keys = new Keys(new KeyCalls(calls));
  }

  /**
   * Runs a function as a strictly serializable transaction, and completes with its value. The
   * transaction takes effect at most once, at one instant during this call. If it only reads, it
   * writes no log entry.
   *
   * <p>The function runs only on this member, and may use clocks and randomness. If it throws,
   * nothing is written, and the future fails with its exception. <b>It may run several times,</b>
   * most often because of a conflict, so act on its return value instead of causing side effects in
   * it.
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
    requireNonNull(function);
    return calls.transact(timeout, run -> function.apply(new TypedTransaction(run)));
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

  /** The keys that encrypt this database. */
  public Keys keys() {
    return keys;
  }

  /** Asks every member for its status. */
  public CompletableFuture<List<Member>> members() {
    return Conversions.map(cluster.members(), reports -> reports.stream().map(Member::of).toList());
  }

  /**
   * Removes a member for good, by its {@linkplain Member#id() id}. It may be down. Fails with
   * {@link IllegalArgumentException} if no member has that id.
   */
  public CompletableFuture<Void> removeMember(String id) {
    return cluster.removeMember(id);
  }

  /**
   * Has every member write a snapshot and purge its log, which frees the disk space that removed
   * rows still take there. Members also do that by themselves from time to time. Fails with {@code
   * COMPACTION_INCOMPLETE} unless all members have done it. This does not erase the removed rows:
   * see {@link Keys#rekey()}.
   */
  public CompletableFuture<Void> compact() {
    return Conversions.withoutValue(cluster.compact());
  }

  /**
   * Raises the cluster version once all members run a newer release of Pawl, and returns that
   * version. Until this call, the members can be rolled back to the previous release. A new release
   * of the application needs no such step.
   */
  public CompletableFuture<Integer> upgrade() {
    return Conversions.map(cluster.upgrade(), upgraded -> upgraded.version().value());
  }
}
