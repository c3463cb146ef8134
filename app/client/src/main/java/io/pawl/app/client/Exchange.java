// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.net.UrlEscapers;
import com.google.common.primitives.Longs;
import io.pawl.app.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the cluster, failing over between members until one responds or the timeout
 * expires. Writes are safe to retry because all attempts carry the same idempotency key.
 */
final class Exchange implements AutoCloseable {
  /** Status codes after which a retry may succeed, later or on another member. */
  static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

  /** A member can respond with these before it checks whether an earlier attempt took effect. */
  private static final Set<Integer> INCONCLUSIVE = Set.of(401, 403, 500, 507);

  private static final String ID = "Idempotency-Key";
  private static final String REVISION = "Pawl-Revision";

  /** Failures which guarantee that the attempt has not taken effect, and never will. */
  private static final Set<Sentinel> WITHOUT_EFFECT =
      Set.of(
          Sentinel.NO_LEADER,
          Sentinel.OVERLOADED,
          Sentinel.AUTHORIZATION_STALE,
          Sentinel.KEY_REPLACED,
          Sentinel.KEK_UNAVAILABLE,
          Sentinel.KEK_MISMATCH,
          Sentinel.NOT_AUTHENTICATED,
          Sentinel.TLS_REQUIRED);

  private static final Duration CONNECTING = Duration.ofSeconds(2);

  /** The timeout of the first attempt, in case the member is paused. It doubles with each retry. */
  private static final long FIRST_ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long FIRST_PAUSE_MILLIS = 20;
  private static final int DOUBLED_MAX = 5;

  /**
   * How long an observed revision is reused in idempotency keys. The cluster remembers the result
   * of a write for at least a minute after the revision in its key.
   */
  private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ClientSettings settings;
  private final Addresses members;
  private volatile @Nullable HttpClient http;
  private volatile @Nullable Seen seen;

  /** The revision in the latest response, and when it was received. */
  private record Seen(long revision, long nanoTime) {}

  /** A request that is not bound to a particular member. */
  record Call(String method, String target, Bytes body, Map<String, String> headers) {

    static Call get(String target) {
      return of("GET", target);
    }

    static Call of(String method, String target) {
      return new Call(method, target, Bytes.EMPTY, Map.of());
    }

    static Call of(String method, String target, Record document) {
      return new Call(
          method,
          target,
          Bytes.owning(Json.write(document).getBytes(StandardCharsets.UTF_8)),
          Map.of("Content-Type", "application/json"));
    }

    static String path(String folder, String name) {
      return folder + "/" + UrlEscapers.urlPathSegmentEscaper().escape(name).replace("%2F", "/");
    }

    static String query(String text) {
      return UrlEscapers.urlFormParameterEscaper().escape(text);
    }

    Call with(String name, String value) {
      Map<String, String> more = new HashMap<>(headers);
      more.put(name, value);
      return new Call(method, target, body, more);
    }

    Call onlyIf(Condition condition) {
      if (condition.equals(Condition.NONE)) {
        return this;
      }
      return condition.equals(Condition.ABSENT)
          ? with("If-None-Match", "*")
          : with("If-Match", "\"" + condition.revision() + "\"");
    }

    boolean isRead() {
      return method.equals("GET");
    }

    private HttpRequest.Builder to(URI member, long nanos) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(member + target))
              .timeout(Duration.ofNanos(nanos))
              .method(method, BodyPublishers.ofByteArray(body.toArray()));
      headers.forEach(request::header);
      return request;
    }
  }

  Exchange(ClientSettings settings) {
    this.settings = settings;
    this.members = new Addresses(settings);
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECTING)
            .sslContext(settings.tls().orElseGet(WithoutTls::context))
            .build();
  }

  /**
   * Sends a request with retries, and returns the response, which may be an error.
   *
   * @throws Fault if no member gave a definitive response; {@code OUTCOME_UNKNOWN} if the request
   *     may still have taken effect
   */
  HttpResponse<byte[]> send(Call call) {
    return repeat(call.isRead() ? call : call.with(ID, newId()));
  }

  /**
   * Sends a request to the current member without failing over, and waits up to the full timeout
   * for the response. A write is retried only if no connection could be established. It carries no
   * idempotency key, so do not use this to modify replicated state.
   */
  HttpResponse<byte[]> sendOnce(Call call) {
    URI to = members.current();
    long deadline = System.nanoTime() + settings.timeout().toNanos();
    for (int attempt = 0; ; attempt++) {
      try {
        return attempt(call.to(to, settings.timeout().toNanos()));
      } catch (IOException e) {
        Fault failure = Failures.of(to, e, call.isRead());
        if (failure.sentinel() != Sentinel.NO_LEADER || !pauseAfter(attempt, deadline)) {
          throw failure;
        }
      }
    }
  }

  private String newId() {
    Seen last = seen;
    long revision =
        last != null && System.nanoTime() - last.nanoTime() < RECENT_NANOS
            ? last.revision()
            : revision();
    return revision + "-" + UUID.randomUUID();
  }

  /** Returns the latest revision known to the member that responds. */
  long revision() {
    HttpResponse<byte[]> status = repeat(Call.get("/v1/status"));
    return revisionIn(status).orElseThrow(() -> Failures.in(status));
  }

  private static Optional<Long> revisionIn(HttpResponse<?> response) {
    return response.headers().firstValue(REVISION).map(Longs::tryParse);
  }

  private HttpResponse<byte[]> repeat(Call call) {
    long deadline = System.nanoTime() + settings.timeout().toNanos();
    boolean isUnknown = false;
    int lasting = 0;
    for (int attempt = 0; ; attempt++) {
      URI to = members.current();
      long patience = FIRST_ATTEMPT_NANOS << Math.min(attempt, DOUBLED_MAX);
      long left = Math.max(1, deadline - System.nanoTime());
      Fault failure;
      try {
        HttpResponse<byte[]> response = attempt(call.to(to, Math.min(left, patience)));
        boolean isOurs = members.learn(response.headers());
        if (isOurs && isUnknown && INCONCLUSIVE.contains(response.statusCode())) {
          throw new Fault(
              Sentinel.OUTCOME_UNKNOWN,
              "The response was lost, and a retry was refused.",
              Failures.in(response));
        }
        if (isOurs && !TEMPORARY.contains(response.statusCode())) {
          return response;
        }
        failure =
            isOurs
                ? Failures.in(response)
                : new Fault(
                    Sentinel.NO_LEADER, "%s now belongs to a different cluster.".formatted(to));
      } catch (IOException e) {
        failure =
            seen == null && Failures.isForWantOfTls(to, e)
                ? new Fault(Sentinel.TLS_REQUIRED, "%s requires TLS.".formatted(to), e)
                : Failures.of(to, e, call.isRead());
      }
      isUnknown |= !call.isRead() && !WITHOUT_EFFECT.contains(failure.sentinel());
      lasting = Failures.isLasting(failure) ? lasting + 1 : 0;
      if (lasting == members.count() || !pauseAfter(attempt, deadline)) {
        throw isUnknown ? new Fault(Sentinel.OUTCOME_UNKNOWN, failure.detail(), failure) : failure;
      }
      members.skip(to);
    }
  }

  private HttpRequest build(HttpRequest.Builder request) {
    settings.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
    return request.build();
  }

  private HttpResponse<byte[]> attempt(HttpRequest.Builder request) throws IOException {
    try {
      HttpResponse<byte[]> response = http().send(build(request), BodyHandlers.ofByteArray());
      revisionIn(response).ifPresent(known -> seen = new Seen(known, System.nanoTime()));
      return response;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Fault(Sentinel.OUTCOME_UNKNOWN, "The request was interrupted.", e);
    }
  }

  private HttpClient http() {
    HttpClient open = http;
    checkState(open != null, "The client is closed.");
    return open;
  }

  /**
   * Backs off exponentially once every member has been tried. Returns false if the next attempt
   * would start after the deadline.
   */
  private boolean pauseAfter(int attempt, long deadline) {
    int pauses = attempt + 1 - members.count();
    long millis = pauses < 0 ? 0 : FIRST_PAUSE_MILLIS << Math.min(pauses, DOUBLED_MAX);
    if (System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis) >= deadline) {
      return false;
    }
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      // The next attempt will fail immediately.
      Thread.currentThread().interrupt();
    }
    return true;
  }

  /** Opens a streaming response. Cancel the returned future to close the connection. */
  CompletableFuture<?> receive(String target, HttpResponse.BodyHandler<Void> lines) {
    HttpClient open = http;
    if (open == null) {
      return CompletableFuture.failedFuture(new IOException("The client is closed."));
    }
    URI from = members.current();
    CompletableFuture<HttpResponse<Void>> response =
        open.sendAsync(build(HttpRequest.newBuilder(URI.create(from + target))), lines);
    var unused = response.whenComplete((end, failure) -> members.skip(from));
    return response;
  }

  /**
   * Updates the endpoints from the headers of a streaming response. Returns false if it came from a
   * different cluster.
   */
  boolean learn(HttpHeaders answer) {
    return members.learn(answer);
  }

  @Override
  public void close() {
    Object closed = http;
    http = null;
    // HttpClient is AutoCloseable only since Java 21. Before that, it shuts down once unreferenced.
    if (closed instanceof AutoCloseable closeable) {
      try {
        closeable.close();
      } catch (Exception e) {
        throw new IllegalStateException("Failed to close the HTTP client.", e);
      }
    }
  }
}
