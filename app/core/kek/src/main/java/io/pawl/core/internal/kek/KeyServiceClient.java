// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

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

/// Sends requests to a key service such as Vault, with a token that it reads from a file. A
/// [TokenRenewal] keeps that token alive. Every failure is `KEK_UNAVAILABLE`, so that a member
/// waits and retries. Thread-safe.
final class KeyServiceClient implements AutoCloseable {
  private static final int MAX_TOKEN_BYTES = 8192;
  private static final int MAX_RESPONSE_BYTES = 64 << 10;
  private static final String VISIBLE_ASCII = "[!-~]+";

  /// The only parts of a response that an error may quote, because the rest could echo a secret.
  private static final List<String> KNOWN_ERRORS =
      List.of("invalid token", "permission denied", "key not found", "too old", "Vault is sealed");

  private final String keyUrl;
  private final Path tokenFile;
  private final Duration timeout;
  private final CloseableHttpClient http;
  private final ThreadOwner threads = new ThreadOwner();

  private volatile boolean isClosed;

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
    TokenRenewal renewal = new TokenRenewal(this, keyUrl);
    threads.repeat(renewer, Duration.ZERO, Duration.ofSeconds(1), renewal::renewIfDue);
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

  /// Parses the body of a successful response, and throws for any other.
  static <T extends Record> T bodyOf(HttpResponse<String> response, Class<T> type) {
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

  private static Fault unavailable(Object subject, String problem) {
    return KekError.KEK_UNAVAILABLE.fault("%s %s.", subject, problem);
  }

  /// Reads the token. Even an insecure file is only `KEK_UNAVAILABLE`, because an agent may soon
  /// replace the file.
  String readToken() {
    String token;
    try {
      PrivateFile file = new PrivateFile(tokenFile);
      token = file.read(MAX_TOKEN_BYTES, bytes -> new String(bytes, UTF_8).strip());
    } catch (Fault e) {
      throw new Fault(KekError.KEK_UNAVAILABLE, e.detail(), e);
    }
    if (!token.matches(VISIBLE_ASCII)) {
      throw unavailable(tokenFile, "does not contain a token");
    }
    return token;
  }

  boolean isClosed() {
    return isClosed;
  }

  @Override
  public void close() {
    isClosed = true;
    http.close();
    threads.close();
  }
}
