// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import com.google.common.base.Throwables;
import io.pawl.ports.support.WarningLimit;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts a request so that every failure is reported through its future. A class that keeps one
/// request in flight would otherwise wait forever for a request that threw instead of starting.
public final class Requests {
  private static final Logger LOG = LoggerFactory.getLogger(Requests.class);
  private static final WarningLimit WARNINGS = new WarningLimit();

  private Requests() {}

  /// Calls a sender on this thread. Whatever it throws is logged, and fails the returned future.
  public static <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> sender) {
    return CompletableFuture.supplyAsync(sender, Runnable::run)
        .whenComplete((_, thrown) -> {
          if (thrown != null && WARNINGS.permits(Throwables.getRootCause(thrown).getClass())) {
            LOG.error("A request to the leader could not be sent.", thrown);
          }
        })
        .thenCompose(response -> response);
  }
}
