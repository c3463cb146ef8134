// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.ClusterCalls;
import io.pawl.core.internal.replica.transaction.Run;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The operations of a [Database], as methods that return a future. Get one from
/// [Database#async()]. Thread-safe.
///
/// ```java
/// CompletableFuture<Long> visits = database.async().transact(tx -> {
///   long count = tx.get(VISITS, page).orElse(0L) + 1;
///   tx.put(VISITS, page, count);
///   return count;
/// });
/// ```
///
/// No method blocks. Functions and callbacks run on Pawl's threads, and may block. A future fails
/// with what the blocking method would throw, so **a future that is ignored loses its failure.**
/// Canceling a future stops the call's retries, and leaves its outcome unknown.
///
/// A node has at most 10,000 calls in progress. A further one fails at once, with `OVERLOADED`.
public final class AsyncDatabase {
  private final ClusterCalls cluster;
  private final Calls calls;

  AsyncDatabase(ClusterCalls cluster) {
    this.cluster = cluster;
    this.calls = cluster.calls();
  }

  /// See [Database#transact].
  public <T extends @Nullable Object> CompletableFuture<T> transact(
      CheckedFunction<Transaction, T, ?> function) {
    return calls.transact(TypedTransaction.adapt(function));
  }

  /// See [Database#run].
  public CompletableFuture<Void> run(CheckedConsumer<Transaction, ?> action) {
    return transact(Conversions.returningNull(action));
  }

  /// See [Database#read].
  public <T extends @Nullable Object> CompletableFuture<T> read(
      CheckedFunction<View, T, ?> function) {
    return calls.read(TypedView.adaptQuery(function));
  }

  /// See [Database#readStale]. The result **may be stale.**
  public <T extends @Nullable Object> CompletableFuture<T> readStale(
      CheckedFunction<View, T, ?> function) {
    return calls.readStale(TypedView.adaptQuery(function));
  }

  /// See [Database#tables].
  public CompletableFuture<SortedMap<String, Long>> tables() {
    return calls.read(Run::countByTable);
  }

  /// The keys that encrypt this database.
  public AsyncKeys keys() {
    return new AsyncKeys(calls);
  }

  /// See [Database#members].
  public CompletableFuture<List<Member>> members() {
    return Conversions.map(cluster.members(), Member::listOf);
  }

  /// See [Database#removeMember].
  public CompletableFuture<Void> removeMember(String id) {
    return cluster.removeMember(id);
  }

  /// See [Database#compact].
  public CompletableFuture<Void> compact() {
    return Conversions.withoutValue(cluster.compact());
  }

  /// See [Database#upgrade].
  public CompletableFuture<Integer> upgrade() {
    return Conversions.map(cluster.upgrade(), upgraded -> upgraded.version().value());
  }
}
