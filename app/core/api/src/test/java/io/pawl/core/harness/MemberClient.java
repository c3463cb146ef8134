// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.harness;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.ports.testkit.Deadline;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// An HTTP client for a single node. It never fails over, and retries only on request.
public class MemberClient {
  protected final HttpClient client;
  private final int port;
  private final @Nullable SSLContext tls;
  private final Duration timeout;

  /// @param tls null to connect without TLS
  public MemberClient(int port, @Nullable SSLContext tls) {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    this.port = port;
    this.tls = tls;
    this.client = tls == null ? builder.build() : builder.sslContext(tls).build();
    this.timeout = Deadline.TIMEOUT;
  }

  protected MemberClient(MemberClient original, Duration timeout) {
    this.port = original.port;
    this.tls = original.tls;
    this.client = original.client;
    this.timeout = timeout;
  }

  /// Returns a client that shares this one's connections, but gives up before the deadline.
  public MemberClient withTimeout(Duration newTimeout) {
    return new MemberClient(this, newTimeout);
  }

  public int port() {
    return port;
  }

  public String url() {
    return "%s://127.0.0.1:%s".formatted(tls == null ? "http" : "https", port);
  }

  /// Returns the context for connections to the node, if it uses TLS.
  public Optional<SSLContext> tls() {
    return Optional.ofNullable(tls);
  }

  public Duration timeout() {
    return timeout;
  }

  protected HttpRequest request(String method, String target, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url() + target))
            .timeout(timeout)
            .method(method, BodyPublishers.ofString(body));
    return headers.length == 0 ? request.build() : request.headers(headers).build();
  }

  /// Sends a request once. Getting no response is an outcome. Fails if the node reports a bug.
  public Attempt attempt(String method, String target, String body, String... headers) {
    Attempt attempt = attemptAsync(method, target, body, headers).join();
    assertThat(attempt.status())
        .as("%s %s%s: %s", method, url(), target, attempt)
        .isNotEqualTo(500);
    return attempt;
  }

  /// Sends a request once, without waiting. The result never completes exceptionally.
  public CompletableFuture<Attempt> attemptAsync(
      String method, String target, String body, String... headers) {
    return client
        .sendAsync(request(method, target, body, headers), BodyHandlers.ofString())
        .thenApply(it -> new Attempt(it.statusCode(), it.body(), it.headers()))
        // The request's own timeout does not cover the body.
        .orTimeout(2 * timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(Attempt::none);
  }

  /// Retries an idempotent request until the node is available to serve it.
  public Attempt sendUntilServed(String method, String target, String body, String... headers) {
    AtomicReference<Attempt> last = new AtomicReference<>();
    Deadline.await(
        () -> "%s serves %s %s: %s".formatted(url(), method, target, last),
        () ->
            !last.updateAndGet(previous -> attempt(method, target, body, headers)).isUnavailable());
    return requireNonNull(last.get());
  }

  /// Returns the node's own status, unless it is unreachable or has no running member.
  public Optional<MemberApi.MemberReport> statusIfAvailable() {
    return Optional.of(attempt("GET", "/v1/status", ""))
        .filter(Attempt::isSuccess)
        .map(response -> response.as(MemberApi.MemberReport.class));
  }

  @Override
  public String toString() {
    return url();
  }
}
