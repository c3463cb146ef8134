// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for a single node. Unlike {@code PawlClient}, it never fails over, and retries
 * only on request.
 */
public final class TestHttpClient {

  private final int port;
  private final String url;
  private final @Nullable SSLContext tls;
  private final HttpClient client;
  private final Duration timeout;

  /**
   * @param tls null to connect without TLS
   */
  public TestHttpClient(int port, @Nullable SSLContext tls) {
    this(port, tls, newClient(tls), Deadline.TIMEOUT);
  }

  private TestHttpClient(int port, @Nullable SSLContext tls, HttpClient client, Duration timeout) {
    this.port = port;
    this.tls = tls;
    this.client = client;
    this.timeout = timeout;
    this.url = "%s://127.0.0.1:%s".formatted(tls == null ? "http" : "https", port);
  }

  private static HttpClient newClient(@Nullable SSLContext tls) {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    return tls == null ? builder.build() : builder.sslContext(tls).build();
  }

  /** Returns a client that shares this one's connections, but gives up before the deadline. */
  public TestHttpClient withTimeout(Duration newTimeout) {
    return new TestHttpClient(port, tls, client, newTimeout);
  }

  /** Returns an unused local port. */
  public static int freePort() {
    return PortRange.OF_THIS_JVM.next();
  }

  public int port() {
    return port;
  }

  public String url() {
    return url;
  }

  /** Returns a {@link PawlClient} for the same node, which keeps trying until the timeout. */
  public PawlClient pawlClient() {
    ClientSettings settings = tls == null ? ClientSettings.of(url) : ClientSettings.of(url, tls);
    return PawlClient.connect(settings.withTimeout(timeout));
  }

  /**
   * Sends a request once.
   *
   * @param headers alternating names and values
   */
  public HttpResponse<String> send(String method, String target, String body, String... headers) {
    return send(method, target, body, BodyHandlers.ofString(), headers);
  }

  /** Sends a request once. If the response is a stream, closes it after the headers. */
  public HttpResponse<?> open(String method, String target, String body, String... headers)
      throws IOException {
    HttpResponse<InputStream> response =
        send(method, target, body, BodyHandlers.ofInputStream(), headers);
    try (InputStream in = response.body()) {

      if (response.headers().firstValue("Transfer-Encoding").isEmpty()) {
        in.readAllBytes();
      }
    }
    return response;
  }

  private <T> HttpResponse<T> send(
      String method,
      String target,
      String body,
      HttpResponse.BodyHandler<T> handler,
      String... headers) {

    try {
      return client.send(request(method, target, body, headers), handler);
    } catch (HttpTimeoutException e) {
      throw Deadline.expired("%s responds to %s %s".formatted(url, method, target));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private HttpRequest request(String method, String target, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + target))
            .timeout(timeout)
            .method(method, BodyPublishers.ofString(body));
    return headers.length == 0 ? request.build() : request.headers(headers).build();
  }

  /** Like {@code send}, but getting no response is an outcome. Fails if the node reports a bug. */
  public Attempt attempt(String method, String target, String body, String... headers) {
    Attempt attempt = attemptAsync(method, target, body, headers).join();
    assertThat(attempt.status()).as("%s %s%s: %s", method, url, target, attempt).isNotEqualTo(500);
    return attempt;
  }

  /** Sends a request once, without waiting. The result never completes exceptionally. */
  public CompletableFuture<Attempt> attemptAsync(
      String method, String target, String body, String... headers) {
    return client
        .sendAsync(request(method, target, body, headers), BodyHandlers.ofString())
        .thenApply(it -> new Attempt(it.statusCode(), it.body(), it.headers()))
        // The request's own timeout does not cover the body.
        .orTimeout(2 * timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(Attempt::none);
  }

  /** Retries an idempotent request until the node is available to serve it. */
  public Attempt sendUntilServed(String method, String target, String body, String... headers) {
    AtomicReference<Attempt> last = new AtomicReference<>();
    Deadline.await(
        () -> "%s serves %s %s: %s".formatted(url, method, target, last),
        () ->
            !last.updateAndGet(previous -> attempt(method, target, body, headers)).isUnavailable());
    return requireNonNull(last.get());
  }

  public HttpResponse<String> get(String target) {
    return send("GET", target, "");
  }

  public HttpResponse<String> put(String name, String content, String... headers) {
    return send("PUT", "/v1/values/" + name, content, headers);
  }

  /** As an operator, issues a token to a principal and lets it write under its own name. */
  public AccessApi.CreateTokenResponse createToken(String principal) {
    String request =
        Json.write(
            new AccessApi.CreateTokenRequest(principal, false, Optional.empty(), Optional.empty()));
    AccessApi.CreateTokenResponse token =
        Json.read(send("POST", "/v1/tokens", request).body(), AccessApi.CreateTokenResponse.class);
    String grant = Json.write(new AccessApi.Grant(Level.WRITE, principal + "/"));
    assertThat(send("POST", "/v1/access/" + principal, grant).statusCode()).isEqualTo(200);
    return token;
  }

  /** Returns the status that the node reports for itself. */
  public MemberApi.MemberReport status() {
    return Json.readResponse(
        get("/v1/status").body().getBytes(StandardCharsets.UTF_8), MemberApi.MemberReport.class);
  }

  /** Like {@link #status}, but empty if the node is unreachable or has no running member. */
  public Optional<MemberApi.MemberReport> statusIfAvailable() {
    return Optional.of(attempt("GET", "/v1/status", ""))
        .filter(Attempt::isSuccess)
        .map(response -> response.as(MemberApi.MemberReport.class));
  }

  /** Returns the member list as this node sees it. */
  public List<MemberApi.MemberReport> members() {
    return Json.readResponse(
            get("/v1/members").body().getBytes(StandardCharsets.UTF_8), MemberApi.MemberList.class)
        .members();
  }

  /** Returns why the node is not ready, or an empty string if it is ready. */
  public String notReadyReason() {
    try {
      HttpResponse<String> ready = get("/readyz");
      return ready.statusCode() == 200 ? "" : ready.body();
    } catch (UncheckedIOException unreachable) {
      return unreachable.toString();
    }
  }

  /** Returns whether the node passes its liveness probe. */
  public boolean isUp() {
    try {
      return get("/healthz").statusCode() == 200;
    } catch (UncheckedIOException unreachable) {
      return false;
    }
  }

  public void awaitReady() {
    Deadline.await(() -> url + " is ready: " + notReadyReason(), () -> notReadyReason().isEmpty());
  }

  public void awaitNotReady(String reason) {
    Deadline.await(
        () -> "%s reports %s: %s".formatted(url, reason, notReadyReason()),
        () -> notReadyReason().contains(reason));
  }

  public Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
    return socket;
  }

  /** Sends a request verbatim, and returns all that the node sends until it disconnects. */
  public String sendRaw(String request) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public String toString() {
    return url;
  }
}
