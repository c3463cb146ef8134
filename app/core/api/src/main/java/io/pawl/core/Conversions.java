// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Converts between the futures and functions of the API and those of internal calls.
final class Conversions {
  private Conversions() {}

  /// Like `thenApply`, but canceling the returned future also stops the call's retries.
  static <T, R> CompletableFuture<R> map(CompletableFuture<T> call, Function<T, R> conversion) {
    CompletableFuture<R> converted = call.thenApply(conversion);
    converted.whenComplete((_, _) -> call.cancel(false)); // No effect if the call has ended.
    return converted;
  }

  @SuppressWarnings("NullAway") // Null is the only value of Void.
  static CompletableFuture<Void> withoutValue(CompletableFuture<?> call) {
    return map(call, _ -> null);
  }

  @SuppressWarnings("NullAway") // Null is the only value of Void.
  static <A, X extends Exception> CheckedFunction<A, Void, X> returningNull(
      CheckedConsumer<A, X> action) {
    requireNonNull(action);
    return input -> {
      action.accept(input);
      return null;
    };
  }
}
