// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.CheckedConsumer;
import io.pawl.core.Database;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// Runs an application's blocking code, and presents its end as a future.
///
/// The compiler accepts asynchronous code here too. Its action would seem to succeed at once, and
/// its real outcome would be lost. Such code therefore fails the run.
final class BlockingCode {
  private BlockingCode() {}

  /// @param alternative the method that takes asynchronous code
  static <V> CompletableFuture<V> outcomeOf(String alternative, Callable<V> code) {
    World world = World.ofThisThread().orElseThrow();
    V value;
    try {
      value = code.call();
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
    if (world.callers().currentHasCallInProgress()) {
      throw new AssertionError(
          "The code has returned while one of its calls was in progress. Use %s for code that returns a future."
              .formatted(alternative));
    }
    return CompletableFuture.completedFuture(value);
  }

  /// Like [#outcomeOf(String, Callable)], for code without a result.
  @SuppressWarnings("NullAway") // Null is the only value of Void.
  static CompletableFuture<Void> outcomeOf(
      String alternative, CheckedConsumer<Database, ?> code, Database database) {
    return outcomeOf(
        alternative,
        () -> {
          code.accept(database);
          return null;
        });
  }
}
