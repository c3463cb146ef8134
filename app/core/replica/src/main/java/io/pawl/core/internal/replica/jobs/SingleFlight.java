// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets concurrent callers share one query, so that they cannot multiply its cost. A result may
/// predate the call, so it must not be the basis of a safety check. Thread-safe.
public final class SingleFlight<T> {
  private @Nullable CompletableFuture<T> latest;

  /// Joins the query in flight, or starts this one if there is none.
  public synchronized CompletableFuture<T> run(Supplier<CompletableFuture<T>> query) {
    if (latest == null || latest.isDone()) {
      latest = query.get();
    }
    return latest.copy();
  }
}
