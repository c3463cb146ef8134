// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.CheckedConsumer;
import io.pawl.core.Database;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// Adapts the methods that take blocking code, such as [Simulation#run], to their asynchronous
/// counterparts. It runs the code on the calling thread, and returns a future that is already
/// complete.
///
/// A lambda that starts an asynchronous call also compiles as blocking code. Such a lambda returns
/// at once, so it would count as a success, and the real outcome of its call would be lost. The run
/// therefore fails if the code returns while one of its calls is in progress.
final class BlockingCode {
  private BlockingCode() {}

  /// @param asyncMethodName the method that the error recommends for asynchronous code
  static <V> CompletableFuture<V> runNow(String asyncMethodName, Callable<V> code) {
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
              .formatted(asyncMethodName));
    }
    return CompletableFuture.completedFuture(value);
  }

  /// Like [#runNow(String, Callable)], for code without a result.
  @SuppressWarnings("NullAway") // Null is the only value of Void.
  static CompletableFuture<Void> runNow(
      String asyncMethodName, CheckedConsumer<Database, ?> code, Database database) {
    return runNow(
        asyncMethodName,
        () -> {
          code.accept(database);
          return null;
        });
  }
}
