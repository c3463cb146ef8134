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

/// An [HttpClient] that responds on the given threads, and closes without waiting for its requests.
/// Thread-safe.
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
    if (isClosed) {
      response.completeExceptionally(closedException());
    } else {
      threads.execute(() -> complete(exchange, response));
    }
    return response;
  }

  /// Completes the future outside the task, so that its callbacks cannot be interrupted.
  private static <T> void complete(FutureTask<T> exchange, CompletableFuture<T> response) {
    exchange.run();
    if (exchange.isCancelled()) {
      return;
    }
    try {
      response.complete(Futures.getDone(exchange));
    } catch (ExecutionException e) {
      // The client wraps a failure in an exception with the stack trace of the calling thread.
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
