// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Throwables;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Passes rows to a consumer on an executor, in order and in batches. If the executor has a thread
 * of its own, a scan and the work on its rows can use two cores. The pipe holds at most two
 * batches. If the consumer throws, it gets no more rows, and {@link #add} or {@link #close} throws
 * the same exception. Not thread-safe.
 */
final class RowPipe implements AutoCloseable {
  private static final int BATCH_BYTES = 256 << 10;

  private final BiConsumer<Bytes, Bytes> consumer;
  private final Executor executor;

  private CompletableFuture<?> previous = completedFuture(true);
  private List<Map.Entry<Bytes, Bytes>> batch = new ArrayList<>();
  private long batchBytes;
  private boolean hasThrown;

  RowPipe(BiConsumer<Bytes, Bytes> consumer, Executor executor) {
    this.consumer = consumer;
    this.executor = executor;
  }

  void add(Bytes key, Bytes row) {
    batch.add(Map.entry(key, row));
    batchBytes += key.length() + row.length();
    if (batchBytes >= BATCH_BYTES) {
      flush();
    }
  }

  private void flush() {
    List<Map.Entry<Bytes, Bytes>> full = batch;
    batch = new ArrayList<>();
    batchBytes = 0;
    awaitPrevious();
    previous =
        CompletableFuture.runAsync(
            () -> full.forEach(row -> consumer.accept(row.getKey(), row.getValue())), executor);
  }

  private void awaitPrevious() {
    try {
      var unused = previous.join();
    } catch (CompletionException e) {
      hasThrown = true;
      Throwables.throwIfUnchecked(requireNonNull(e.getCause()));
      throw e;
    }
  }

  /** Waits until the consumer has seen every row. */
  @Override
  public void close() {
    if (!hasThrown) {
      flush();
      awaitPrevious();
    }
  }
}
