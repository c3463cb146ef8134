// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.google.common.util.concurrent.Futures;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/// An [HttpClient] that completes its futures on the given threads, and whose [#close] fails the
/// pending requests instead of waiting for them. Thread-safe.
public final class CloseableHttpClient implements AutoCloseable {
  private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
  private final Executor threads;
  private final HttpClient client;
  private volatile boolean isClosed;

  /// @param threads an unbounded pool. It must accept tasks even after this client is closed,
  ///   because the JDK submits some while it shuts the client down
  public CloseableHttpClient(HttpClient.Builder builder, Executor threads) {
    this.threads = threads;
    client = builder.executor(threads).build();
  }

  /// Sends a request, and aborts it if the caller completes or cancels the future.
  ///
  /// Each request occupies a thread. [HttpClient#sendAsync] would complete on the common pool,
  /// which belongs to the application.
  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  public <T> CompletableFuture<HttpResponse<T>> send(
      HttpRequest request, HttpResponse.BodyHandler<T> body) {
    CompletableFuture<HttpResponse<T>> response = new CompletableFuture<>();
    pending.add(response);
    FutureTask<HttpResponse<T>> exchange = new FutureTask<>(() -> client.send(request, body));
    response.whenComplete((_, _) -> {
      pending.remove(response);
      exchange.cancel(/* mayInterruptIfRunning= */ true);
    });
    // Checked after the future is pending, so that a concurrent close() cannot miss it.
    if (isClosed) {
      response.completeExceptionally(closedException());
    } else {
      threads.execute(() -> runAndComplete(exchange, response));
    }
    return response;
  }

  /// Runs the exchange, and then completes the future. Canceling the exchange interrupts its
  /// thread, so the future's callbacks must run only after the exchange has ended.
  private static <T> void runAndComplete(FutureTask<T> exchange, CompletableFuture<T> response) {
    exchange.run();
    if (exchange.isCancelled()) {
      return;
    }
    try {
      response.complete(Futures.getDone(exchange));
    } catch (ExecutionException e) {
      // HttpClient.send wraps the original failure, only to add this thread's stack trace.
      Throwable thrown = requireNonNull(e.getCause());
      response.completeExceptionally(requireNonNullElse(thrown.getCause(), thrown));
    }
  }

  private static IOException closedException() {
    return new IOException("The HTTP client is closed.");
  }

  /// Fails the pending requests, and closes all connections. Does not block.
  @Override
  public void close() {
    isClosed = true;
    pending.forEach(response -> response.completeExceptionally(closedException()));
    client.shutdownNow();
  }
}
