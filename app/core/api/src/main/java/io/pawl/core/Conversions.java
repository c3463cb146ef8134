// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Converts the results of internal calls to the types of the API. */
final class Conversions {
  private Conversions() {}

  /** Like {@code thenApply}, but canceling the returned future also stops the call's retries. */
  static <T, R> CompletableFuture<R> map(CompletableFuture<T> call, Function<T, R> conversion) {
    CompletableFuture<R> converted = call.thenApply(conversion);
    var _ = converted.whenComplete((value, thrown) -> call.cancel(false));
    return converted;
  }

  @SuppressWarnings("NullAway") // Null is the only value of Void.
  static CompletableFuture<Void> withoutValue(CompletableFuture<?> call) {
    return map(call, value -> null);
  }
}
