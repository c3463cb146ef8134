// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.io;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.AsyncSemaphore;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.login.state.Endpoint;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends HTTPS requests to identity providers. Anyone who can attempt a login can cause a request,
 * so its duration, its response size and the concurrency are all limited. Redirects are not
 * followed. Errors never quote a response, which could echo a token. Thread-safe.
 */
public final class ProviderClient {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderClient.class);

  /** Discovery takes two requests in a row, and both must fit into the pipeline's deadline. */
  public static final Duration TIMEOUT = Duration.ofSeconds(4);

  static final int MAX_RESPONSE_BYTES = 256 << 10;

  /** Per endpoint, so that a slow provider does not delay logins through the others. */
  static final int MAX_CONCURRENT_REQUESTS = 64;

  private final Executor executor;
  private final Duration timeout;

  /** Java 17 cannot close a client. It releases its connections when it is garbage collected. */
  private final Cache<Endpoint, Pool> pools =
      CacheBuilder.newBuilder().maximumSize(256).expireAfterAccess(Duration.ofMinutes(10)).build();

  private record Pool(URI uri, HttpClient client, AsyncSemaphore permits) {}

  public record Reply(Endpoint from, int status, Bytes body) {
    /** Returns the body of a successful response. */
    public Bytes content() {
      if (status / 100 != 2) {
        throw unavailable(from, "responded with status " + status);
      }
      return body;
    }

    public <T extends Record> T json(Class<T> type) {
      byte[] json = content().toArray();
      try {
        return Json.readResponse(json, type);
      } catch (Fault malformed) {
        throw unavailable(from, "sent an unexpected response");
      }
    }

    /** Checks the issuer that this discovery document names. */
    public void requireIssuer(String named, Endpoint expected) {
      if (!named.equals(expected.url())) {
        throw unavailable(
            from,
            "names an issuer other than %s. They must match exactly, including any trailing slash"
                .formatted(expected.url()));
      }
    }
  }

  /**
   * @param executor creates connection pools, which involves loading a trust store
   * @param timeout for a whole request, from waiting for its turn to the end of the response
   */
  public ProviderClient(Executor executor, Duration timeout) {
    this.executor = executor;
    this.timeout = timeout;
  }

  /** The threads for work that anonymous clients can cause. */
  public Executor executor() {
    return executor;
  }

  /** Fails with {@link IllegalArgumentException} if the URL or the CA is malformed. */
  public CompletableFuture<?> check(Endpoint endpoint) {
    return pool(endpoint);
  }

  /** Fails with {@code PROVIDER_UNAVAILABLE} unless a complete response arrives in time. */
  public CompletableFuture<Reply> send(Endpoint to, UnaryOperator<HttpRequest.Builder> request) {
    return pool(to)
        .thenCompose(
            pool ->
                inTurn(to, pool, request.apply(HttpRequest.newBuilder(pool.uri())).build())
                    .exceptionallyCompose(thrown -> failedFuture(explain(to, thrown))));
  }

  private CompletableFuture<Pool> pool(Endpoint endpoint) {
    return CompletableFuture.supplyAsync(
        () -> pools.asMap().computeIfAbsent(endpoint, ProviderClient::newPool), executor);
  }

  private static Pool newPool(Endpoint endpoint) {
    URI uri = URI.create(endpoint.url());
    checkArgument(uri.getHost() != null, "%s has no valid host name.", uri);
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER);
    if (!endpoint.caPem().isEmpty()) {
      client.sslContext(Credentials.trustingPem(endpoint.caPem()));
    }
    return new Pool(uri, client.build(), new AsyncSemaphore(MAX_CONCURRENT_REQUESTS));
  }

  /** Sends a request in its turn. However it ends, it leaves the queue or releases its permit. */
  private CompletableFuture<Reply> inTurn(Endpoint to, Pool pool, HttpRequest request) {
    CompletableFuture<Reply> reply =
        new CompletableFuture<Reply>().orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
    CompletableFuture<Void> turn = pool.permits().acquire();
    reply.whenComplete((value, thrown) -> turn.cancel(false));
    turn.thenRun(
        () -> {
          CompletableFuture<?> exchange = exchange(to, pool.client(), request, reply);
          reply.whenComplete(
              (value, thrown) -> {
                exchange.cancel(true);
                pool.permits().release();
              });
        });
    return reply;
  }

  /** Canceling the result closes the connection, unless the response is complete. */
  private static CompletableFuture<?> exchange(
      Endpoint to, HttpClient client, HttpRequest request, CompletableFuture<Reply> reply) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    Consumer<byte[]> append =
        chunk -> {
          if (body.size() + chunk.length <= MAX_RESPONSE_BYTES) {
            body.writeBytes(chunk);
          } else {
            reply.completeExceptionally(
                unavailable(to, "sent more than %s KiB".formatted(MAX_RESPONSE_BYTES >> 10)));
          }
        };
    CompletableFuture<HttpResponse<Void>> exchange =
        client.sendAsync(request, BodyHandlers.ofByteArrayConsumer(next -> next.ifPresent(append)));
    exchange.whenComplete(
        (response, thrown) -> {
          if (thrown == null) {
            reply.complete(new Reply(to, response.statusCode(), Bytes.wrap(body.toByteArray())));
          } else {
            reply.completeExceptionally(thrown);
          }
        });
    return exchange;
  }

  private Throwable explain(Endpoint to, Throwable thrown) {
    Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    if (cause instanceof TimeoutException) {
      return unavailable(to, "did not respond within %s ms".formatted(timeout.toMillis()));
    }
    if (cause instanceof SSLHandshakeException) {
      return unavailable(
          to,
          "failed the TLS handshake (%s). If it has a private CA, set oidc_discovery_ca_pem, jwks_ca_pem or kubernetes_ca_cert"
              .formatted(cause.getMessage()));
    }
    return cause instanceof Fault || cause == null
        ? thrown
        : unavailable(to, "could not be reached (%s)".formatted(cause.getClass().getSimpleName()));
  }

  /** Logs a provider's problem, which only the client would see otherwise, and returns a fault. */
  public static Fault unavailable(Endpoint endpoint, String problem) {
    LOG.warn("The identity provider at {} {}.", endpoint.url(), problem);
    return LoginError.PROVIDER_UNAVAILABLE.fault("%s %s.", endpoint.url(), problem);
  }
}
