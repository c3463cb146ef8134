// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.pawl.core.internal.protocol.CloseableHttpClient;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/// Sends requests to a key service, and keeps its token alive. Every failure is `KEK_UNAVAILABLE`,
/// so that a member waits and retries. Thread-safe.
final class KeyServiceClient implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(KeyServiceClient.class.getName());
  private static final int MAX_TOKEN_BYTES = 8192;
  private static final int MAX_RESPONSE_BYTES = 64 << 10;

  /// The TTL to assume for a token that the service refuses to renew, so that renewal is tried
  /// again.
  private static final long UNKNOWN_TTL_SECONDS = 180;

  /// The only parts of a response that an error may quote, because the rest could echo a secret.
  private static final List<String> KNOWN_ERRORS =
      List.of("invalid token", "permission denied", "key not found", "too old", "Vault is sealed");

  private final String keyUrl;
  private final Path tokenFile;
  private final Duration timeout;
  private final CloseableHttpClient http;
  private final ThreadOwner threads = new ThreadOwner();

  private volatile boolean isClosed;

  // Only renewals use these, and they never overlap.
  private String renewedToken = "";
  private boolean wasRenewable;
  private long renewalDueNanos;
  private String lastFailure = "";

  // The response to a renewal, in the service's JSON.
  private record Renewal(Lease auth) {}

  private record Lease(long leaseDuration) {}

  KeyServiceClient(String keyUrl, Path tokenFile, Optional<Path> caFile, Duration timeout) {
    this.timeout = timeout;
    this.keyUrl = keyUrl;
    this.tokenFile = tokenFile;
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    caFile.map(Credentials::trusting).ifPresent(builder::sslContext);
    this.http =
        new CloseableHttpClient(
            builder, threads.pool(ThreadRole.KEK_CLIENT, ThreadOwner.UNLIMITED));
  }

  /// Starts to renew the token in the background, until this client is closed.
  void startRenewing() {
    Executor renewer = threads.pool(ThreadRole.KEK_RENEWAL, 1);
    threads.repeat(renewer, Duration.ZERO, Duration.ofSeconds(1), this::renewIfDue);
  }

  /// Returns the response, whatever its status. Redirects are not followed.
  HttpResponse<String> post(URI uri, Map<String, ?> fields) {
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("X-Vault-Token", readToken())
            .header("X-Vault-Request", "true")
            .POST(HttpRequest.BodyPublishers.ofString(Json.write(fields)))
            .build();
    // Enforce the timeout on the future, because a request's own timeout does not cover the body.
    Future<HttpResponse<String>> response = http.send(request, _ -> truncatedBody());
    try {
      return response.get(timeout.toNanos(), NANOSECONDS);
    } catch (TimeoutException _) {
      throw unavailable(uri, "did not respond within %s seconds".formatted(timeout.toSeconds()));
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      String reason =
          cause instanceof SSLException ? cause.toString() : cause.getClass().getSimpleName();
      throw unavailable(uri, "is unreachable (%s)".formatted(reason));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw unavailable(uri, "had not responded when the request was interrupted");
    } finally {
      response.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  /// Truncates a long response, so that the service cannot exhaust this process's memory.
  private static BodySubscriber<String> truncatedBody() {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    return BodySubscribers.mapping(
        BodySubscribers.ofByteArrayConsumer(chunk ->
            chunk.filter(_ -> body.size() < MAX_RESPONSE_BYTES).ifPresent(body::writeBytes)),
        _ -> body.toString(UTF_8));
  }

  /// Returns the body of a successful response.
  static <T extends Record> T read(HttpResponse<String> response, Class<T> type) {
    if (response.statusCode() != 200) {
      String reason =
          KNOWN_ERRORS.stream().filter(response.body()::contains).findFirst().orElse("");
      throw unavailable(
          response.uri(), "returned HTTP %s %s".formatted(response.statusCode(), reason).strip());
    }
    try {
      return Json.readResponse(response.body().getBytes(UTF_8), type);
    } catch (Fault malformed) {
      throw unavailable(response.uri(), "sent an unexpected response");
    }
  }

  static Fault unavailable(Object subject, String problem) {
    return KekError.KEK_UNAVAILABLE.fault("%s %s.", subject, problem);
  }

  /// Reads the token. Every failure is transient, because an agent may soon replace the file.
  private String readToken() {
    String token;
    try {
      PrivateFile file = new PrivateFile(tokenFile);
      token = file.read(MAX_TOKEN_BYTES, bytes -> new String(bytes, UTF_8).strip());
    } catch (Fault e) {
      throw new Fault(KekError.KEK_UNAVAILABLE, e.detail(), e);
    }
    if (!token.matches("[!-~]+")) {
      throw unavailable(tokenFile, "does not contain a token");
    }
    return token;
  }

  /// Renews each new token at once, and again whenever a third of its TTL has passed.
  private void renewIfDue() {
    try {
      String token = readToken();
      wasRenewable &= token.equals(renewedToken);
      if (!token.equals(renewedToken) || System.nanoTime() - renewalDueNanos >= 0) {
        renewalDueNanos = System.nanoTime() + SECONDS.toNanos(renew()) / 3;
        renewedToken = token;
      }
      lastFailure = "";
    } catch (Fault e) {
      if (!e.detail().equals(lastFailure) && !isClosed) {
        LOG.log(System.Logger.Level.WARNING, "Cannot renew the KEK's token. " + e.detail());
      }
      lastFailure = e.detail();
    }
  }

  /// Returns the new TTL in seconds. Some tokens, such as a root token, cannot be renewed.
  private long renew() {
    HttpResponse<String> response =
        post(URI.create(keyUrl).resolve("/v1/auth/token/renew-self"), Map.of());
    if (response.statusCode() == 400 && !wasRenewable) {
      return UNKNOWN_TTL_SECONDS;
    }
    long ttl = read(response, Renewal.class).auth().leaseDuration();
    wasRenewable = true;
    return ttl;
  }

  @Override
  public void close() {
    isClosed = true;
    http.close();
    threads.close();
  }
}
