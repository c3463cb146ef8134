// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.ClusterCalls;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An application's encrypted, replicated tables. Every call works on any member. Thread-safe.
///
/// ```java
/// static final Table<String, Long> BALANCES = Table.of("balance", Codec.UTF_8, Codec.LONG);
///
/// void withdraw(String account, long amount) throws InsufficientFunds {
///   database.run(tx -> {
///     long balance = tx.get(BALANCES, account).orElse(0L);
///     if (balance < amount) {
///       throw new InsufficientFunds();
///     }
///     tx.put(BALANCES, account, balance - amount);
///   });
/// }
/// ```
///
/// A call blocks until it has ended. Its function runs on the calling thread, so it sees that
/// thread's variables, and its exception reaches the caller unwrapped. For futures, use [#async()].
///
/// ## Failures
///
/// A call is retried during conflicts, elections, repairs and key rotations until its
/// [timeout][#withTimeout], and then fails with a [Fault]. Most of its sentinels are constants of
/// [CoreError]. **A transaction that has failed had no effect, unless the fault is
/// `OUTCOME_UNKNOWN`.**
///
/// ```java
/// try {
///   withdraw(account, amount);
/// } catch (Fault fault) {
///   if (fault.sentinel() == CoreError.OUTCOME_UNKNOWN) {
///     // It may have taken effect, so retry only what is idempotent.
///   }
/// }
/// ```
///
/// An interrupt cancels a call, and the thread keeps its flag. The call then fails with
/// `INTERRUPTED`, or with `OUTCOME_UNKNOWN` if its commit is under way. If the function itself
/// throws [InterruptedException], so does the call. Neither an interrupt nor a timeout can stop a
/// function that is running, but its next read or write throws, and it commits nothing.
///
/// ## Threads
///
/// Call from as many threads as you like, virtual or not. A node has at most 10,000 calls in
/// progress, and further callers wait for their turn until their timeout.
///
/// Pawl starts no virtual thread. But your virtual threads take some of Pawl's locks, and can hold
/// up the node if they then find no free carrier thread. Keep long computations off virtual
/// threads, or use [#async()].
///
/// ## Kotlin
///
/// Kotlin cannot infer the type of a function's exception, so name it: `database.run<Exception> {
/// ... }` and `database.read<_, Exception> { ... }`.
public final class Database {
  private final ClusterCalls cluster;
  private final Calls calls;

  /// The simulation calls this constructor by reflection.
  Database(Calls calls) {
    this(new ClusterCalls(calls));
  }

  Database(ClusterCalls cluster) {
    this.cluster = cluster;
    this.calls = cluster.calls();
  }

  /// Runs a function as a strictly serializable transaction, and returns its value. The transaction
  /// takes effect at most once, at one instant during this call. If it only reads, it writes no log
  /// entry.
  ///
  /// The function runs only on this member, and may use clocks and randomness. If it throws,
  /// nothing is written. **It may run several times,** and a discarded run may have read stale
  /// rows, so act on its return value instead of causing side effects in it.
  ///
  /// A transaction that keeps conflicting gets a turn, during which others that might conflict with
  /// it wait. A turn lasts for at most one second plus twice the function's last run, and never
  /// more than ten seconds.
  ///
  /// @throws IllegalStateException if called from the function of another call
  public <T extends @Nullable Object, X extends Exception> T transact(
      CheckedFunction<Transaction, T, X> function) throws X {
    return this.<T, X>runAndWait(CallMode.TRANSACT, TypedTransaction.adapt(function));
  }

  /// Like [#transact], for a function without a result.
  public <X extends Exception> void run(CheckedConsumer<Transaction, X> action) throws X {
    transact(Conversions.returningNull(action));
  }

  /// Runs a function on one unchanging state, which includes every write that was acknowledged
  /// before this call. The function can [stream][View#stream] tables of any size. It neither
  /// conflicts with writes nor delays them, but fails with `READ_EXPIRED` once the changes since
  /// its first read exceed 64 MiB. Each row that is put or removed in any table counts as its key,
  /// its old value, its new value and 400 bytes, and each commit as another 400 bytes. It also
  /// fails that way ten minutes after a change to the keys has replaced its member's store.
  ///
  /// The function rarely runs more than once. It does if its member installs a snapshot, is
  /// repaired, or is short of memory.
  ///
  /// @throws IllegalStateException if called from the function of another call
  public <T extends @Nullable Object, X extends Exception> T read(
      CheckedFunction<View, T, X> function) throws X {
    return this.<T, X>runAndWait(CallMode.READ, TypedView.adaptQuery(function));
  }

  /// Like [#read], but needs no quorum, and **may return a stale result.** The function sees one
  /// state, which may lack any number of acknowledged writes, even the caller's own. On one node,
  /// that state is never older than that of an earlier read.
  ///
  /// After a crash or a repair, the node must therefore usually reach a quorum once. So must a node
  /// that was closed during a write. Until then, the call waits, and fails at its deadline. A node
  /// cannot tell by itself that its files have been rolled back or deleted.
  public <T extends @Nullable Object, X extends Exception> T readStale(
      CheckedFunction<View, T, X> function) throws X {
    return this.<T, X>runAndWait(CallMode.READ_STALE, TypedView.adaptQuery(function));
  }

  /// [Reads][#read] with a function now, and again whenever a row or a range that it has read
  /// changes. This method returns at once, and the function and the listener run on Pawl's threads.
  /// The listener gets the results in order. They may skip states, but the last one is always that
  /// of the latest state.
  ///
  /// A result can equal the previous one. For example, a watch tracks about 20 separate lookups or
  /// scans, or fewer if their keys are long. Beyond that, it also runs again if a key between two
  /// of them changes.
  ///
  /// The watch continues through elections, repairs and outages, until it is closed, its function
  /// or its listener throws, or the node stops. The listener and [Watch#failure] report a failure,
  /// and so does [Node#health] until the watch is closed.
  ///
  /// @throws Fault if the node has stopped, or has 10,000 open watches
  /// @throws IllegalStateException if called from the function of another call
  public <T> Watch watch(CheckedFunction<View, T, ?> function, Watch.Listener<? super T> listener) {
    return new Watch(calls, function, listener);
  }

  /// Returns this database with another timeout than the default of 30 seconds, as in
  /// `database.withTimeout(Duration.ofSeconds(2)).read(...)`. The timeout applies to each call of
  /// the result, and of its [#keys()] and [#async()], but not to watches.
  ///
  /// When it passes, a transaction or a read fails with `TRANSACTION_TIMED_OUT`, or with
  /// `OUTCOME_UNKNOWN` if its commit is under way. A call that manages keys or members is no longer
  /// retried, but finishes its current attempt, which can take much longer.
  public Database withTimeout(Duration timeout) {
    return new Database(cluster.using(calls.withTimeout(timeout)));
  }

  /// The same operations, as methods that return a future instead of blocking.
  public AsyncDatabase async() {
    return new AsyncDatabase(cluster);
  }

  /// Returns the name of every table that has rows, with its row count, as of one [read][#read].
  /// Its time grows with the number of rows. To remove the rows of a table that your code no longer
  /// uses, open that table with [Codec#BYTES].
  public SortedMap<String, Long> tables() {
    return runAndWait(CallMode.READ, Run::countByTable);
  }

  /// The keys that encrypt this database.
  public Keys keys() {
    return new Keys(calls);
  }

  /// Asks every member for its status. This works without a quorum too: after waiting about five
  /// seconds for one, it returns the members that this node knows of, as not
  /// [confirmed][Member#isConfirmed()].
  public List<Member> members() {
    return await(AsyncDatabase::members);
  }

  /// Removes a member for good, by its [id][Member#id()]. It may be down, or be this node, which
  /// then halts.
  ///
  /// @throws IllegalArgumentException if no member has that id
  public void removeMember(String id) {
    requireNonNull(id);
    await(database -> database.removeMember(id));
  }

  /// Frees the disk space that removed rows still take. Every member writes a snapshot and purges
  /// its log, as it also does by itself from time to time. It then rewrites its store, if that is
  /// much larger than its rows. Fails with `COMPACTION_INCOMPLETE` unless all members have done it.
  /// This does not erase the removed rows: see [Keys#rekey()].
  public void compact() {
    await(AsyncDatabase::compact);
  }

  /// Raises the cluster version once all members run a newer release of Pawl, and returns that
  /// version. Until this call, the members can be rolled back to the previous release. A new
  /// release of the application needs no such step.
  @CanIgnoreReturnValue
  public int upgrade() {
    return await(AsyncDatabase::upgrade);
  }

  @SuppressWarnings("unchecked") // A checked exception can only be the function's.
  private <T extends @Nullable Object, X extends Exception> T runAndWait(
      CallMode mode, Run.Function<T> function) throws X {
    try {
      return calls.runAndWait(mode, function);
    } catch (Exception e) {
      throw (X) e;
    }
  }

  /// Performs the asynchronous form of an operation on behalf of this thread, and waits for it.
  private <T> T await(Function<AsyncDatabase, CompletableFuture<T>> operation) {
    return calls.await(blocking -> operation.apply(new AsyncDatabase(cluster.using(blocking))));
  }
}
