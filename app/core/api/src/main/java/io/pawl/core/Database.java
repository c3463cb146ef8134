// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.ClusterCalls;
import io.pawl.core.internal.replica.call.KeyCalls;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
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
 * and then fails with a {@link Fault}. <b>A transaction that has failed had no effect, unless the
 * fault is {@code OUTCOME_UNKNOWN}.</b> Canceling its future leaves the outcome unknown too.
 *
 * <p>No method of this class blocks. On a node, functions and callbacks run on threads of their
 * own, and may block. To wait for a call, use {@link #blocking()}.
 */
public final class Database {
  private final Calls calls;
  private final ClusterCalls cluster;
  private final Keys keys;

  Database(Calls calls) {
    this(new ClusterCalls(calls));
  }

  Database(ClusterCalls cluster) {
    this.calls = cluster.calls();
    this.cluster = cluster;
    this.keys = new Keys(new KeyCalls(calls));
  }

  /**
   * Runs a function as a strictly serializable transaction, and completes with its value. The
   * transaction takes effect at most once, at one instant during this call. If it only reads, it
   * writes no log entry.
   *
   * <p>The function runs only on this member, and may use clocks and randomness. If it throws,
   * nothing is written, and the future fails with its exception. <b>It may run several times,</b>
   * and a discarded run may have read stale rows, so act on its return value instead of causing
   * side effects in it.
   *
   * <p>A transaction that keeps conflicting gets a turn, during which others that might conflict
   * with it wait. A turn lasts for at most one second plus twice the function's last run, and never
   * more than ten seconds.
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

  /**
   * Runs a function on one unchanging state, which includes every write that was acknowledged
   * before this call. The function can {@linkplain View#stream stream} tables of any size. It
   * neither conflicts with writes nor delays them, but fails with {@code READ_EXPIRED} once the
   * changes since its first read exceed 64 MiB. Each row that is put or removed in any table counts
   * as its key, its old value, its new value and 400 bytes, and each commit as another 400 bytes.
   * It also fails that way ten minutes after a change to the keys has replaced its member's store.
   *
   * <p>The function rarely runs more than once. It does if its member installs a snapshot, is
   * repaired, or is short of memory.
   *
   * @throws IllegalStateException if called from the function of another call
   */
  public <T> CompletableFuture<T> read(View.Query<T> function) {
    return read(Calls.TIMEOUT, function);
  }

  /** Like {@link #read(View.Query)}, with another deadline. */
  public <T> CompletableFuture<T> read(Duration timeout, View.Query<T> function) {
    requireNonNull(function);
    return calls.read(timeout, run -> function.apply(new TypedView(run)));
  }

  /**
   * Like {@link #read(View.Query)}, but needs no quorum, and <b>may return a stale result.</b> The
   * function sees one state, which may lack any number of acknowledged writes, even the caller's
   * own. On one node, that state is never older than that of an earlier read.
   *
   * <p>After a crash or a repair, the node must therefore usually reach a quorum once. So must a
   * node that was closed during a write. Until then, the call waits, and fails at its deadline. A
   * node cannot tell by itself that its files have been rolled back or deleted.
   */
  public <T> CompletableFuture<T> readStale(View.Query<T> function) {
    return readStale(Calls.TIMEOUT, function);
  }

  /** Like {@link #readStale(View.Query)}, with another deadline. */
  public <T> CompletableFuture<T> readStale(Duration timeout, View.Query<T> function) {
    requireNonNull(function);
    return calls.readStale(timeout, run -> function.apply(new TypedView(run)));
  }

  /**
   * {@linkplain #read(View.Query) Reads} with a function now, and again whenever a row or a range
   * that it has read changes. The listener gets the results in order. They may skip states, but the
   * last one is always that of the latest state.
   *
   * <p>A result can equal the previous one. For example, a watch tracks about 20 separate lookups
   * or scans, or fewer if their keys are long. Beyond that, it also runs again if a key between two
   * of them changes.
   *
   * <p>The watch continues through elections, repairs and outages, until it is closed, its function
   * or its listener throws, or the node stops. The listener and {@link Watch#failure} report a
   * failure, and so does {@link Node#health} until the watch is closed.
   *
   * @throws Fault if the node has stopped, or has 10,000 open watches
   * @throws IllegalStateException if called from the function of another call
   */
  public <T> Watch watch(View.Query<T> function, Watch.Listener<? super T> listener) {
    return new Watch(calls, function, listener);
  }

  /** Returns the transactions and reads as methods that wait, for up to 30 seconds. */
  public BlockingDatabase blocking() {
    return blocking(Calls.TIMEOUT);
  }

  /** Like {@link #blocking()}, with another timeout for each call. */
  public BlockingDatabase blocking(Duration timeout) {
    return new BlockingDatabase(calls, keys, timeout);
  }

  /**
   * Returns the name of every table that has rows, with its row count, as of one {@linkplain
   * #read(View.Query) read}. Its time grows with the number of rows. To remove the rows of a table
   * that your code no longer uses, open that table with {@link Codec#BYTES}.
   */
  public CompletableFuture<SortedMap<String, Long>> tables() {
    return calls.read(Calls.TIMEOUT, Run::countByTable);
  }

  /** The keys that encrypt this database. */
  public Keys keys() {
    return keys;
  }

  /**
   * Asks every member for its status. This works without a quorum too: after waiting about five
   * seconds for one, it returns the members that this node knows of, as not {@linkplain
   * Member#isConfirmed() confirmed}.
   */
  public CompletableFuture<List<Member>> members() {
    return Conversions.map(cluster.members(), Member::listOf);
  }

  /**
   * Removes a member for good, by its {@linkplain Member#id() id}. It may be down, or be this node,
   * which then halts. Fails with {@link IllegalArgumentException} if no member has that id.
   */
  public CompletableFuture<Void> removeMember(String id) {
    return cluster.removeMember(id);
  }

  /**
   * Frees the disk space that removed rows still take. Every member writes a snapshot and purges
   * its log, as it also does by itself from time to time. It then rewrites its store, if that is
   * much larger than its rows. Fails with {@code COMPACTION_INCOMPLETE} unless all members have
   * done it. This does not erase the removed rows: see {@link Keys#rekey()}.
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
