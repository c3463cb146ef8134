// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Numbered rows that each hold a count. Every write is durable, and every call but the stale read
 * is linearizable.
 */
interface Counters {
  /** Returns the count of an existing row. */
  CompletableFuture<Long> read(int row);

  /** Like {@link #read}, without a quorum. etcd calls this a serializable read. */
  CompletableFuture<Long> readStale(int row);

  /** Sets a count without reading the row. */
  CompletableFuture<Void> write(int row, long count);

  /** Adds rows with a count of zero, in one transaction. etcd takes at most 128. */
  CompletableFuture<Void> add(List<Integer> rows);

  /** Adds one to a count in a transaction, and returns the new count. */
  CompletableFuture<Long> increment(int row);

  /** Whether the member that serves these calls is the leader. */
  boolean isLeader();

  void close();
}
