// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.primitives.Longs;
import io.pawl.core.internal.protocol.Api;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.LogError;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends requests to the cluster, failing over between members until one responds or the timeout
/// expires. Writes are safe to retry because all attempts carry the same idempotency key.
final class HttpTransport implements AutoCloseable {
  /// Status codes after which a retry may succeed, later or on another member.
  static final Set<Integer> RETRYABLE = Set.of(429, 503);

  /// Status codes that a member can return without checking for an earlier attempt's result.
  private static final Set<Integer> INCONCLUSIVE = Set.of(403, 500, 507);

  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  private static final String REVISION = "Pawl-Revision";

  /// Failures which guarantee that the attempt has not taken effect, and never will.
  private static final Set<Kind> NO_EFFECT =
      Set.of(Kind.STALE, Kind.NO_QUORUM, Kind.OVERLOADED, Kind.DEPENDENCY_FAILED, Kind.NOT_SERVING);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /// The timeout of the first attempt, in case the member is paused. It doubles with each retry.
  private static final long INITIAL_ATTEMPT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long INITIAL_BACKOFF_MILLIS = 20;
  private static final int MAX_DOUBLINGS = 5;

  /// How long a confirmed revision is reused in idempotency keys. The cluster remembers the result
  /// of a write for a minute after the revision in its key.
  private static final long MAX_REVISION_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Connection connection;

  private final Endpoints endpoints;
  private volatile @Nullable HttpClient http;

  /// The last confirmed revision, or a later one that a member has reported. Initially -1.
  private final AtomicLong latestRevision = new AtomicLong(-1);

  /// When a quorum last confirmed the revision. That of a lagging member may have expired.
  private volatile long confirmedAtNanos = System.nanoTime() - MAX_REVISION_AGE_NANOS;

  /// Creates a transport. No connection is opened until the first request.
  HttpTransport(Connection connection) {
    this.connection = connection;
    this.endpoints = new Endpoints(connection);
    this.http = connection.httpClientBuilder().connectTimeout(CONNECT_TIMEOUT).build();
  }

  /// Sends a request with retries, and returns the response, which may be an error.
  ///
  /// @throws Fault if no member gave a definitive response; `OUTCOME_UNKNOWN` if the request may
  ///   still have taken effect
  private HttpResponse<byte[]> send(Call call) {
    return call.isRead()
        ? sendWithRetries(call)
        : sendWithRetries(call.with(IDEMPOTENCY_KEY, newIdempotencyKey()));
  }

  /// Sends a request to the current member without failing over, and waits up to the bulk timeout
  /// for the response. A write is retried only if no connection could be established. It carries no
  /// idempotency key, so do not use this to modify replicated state.
  HttpResponse<byte[]> sendWithoutFailover(Call call) {
    URI member = endpoints.current();
    long deadline = System.nanoTime() + connection.timeout().toNanos();
    for (int attempt = 0; ; attempt++) {
      try {
        return attempt(call, member, connection.bulkTimeout().toNanos());
      } catch (IOException e) {
        Fault failure = Failures.of(member, e, call.isRead());
        if (failure.sentinel() != LogError.NO_LEADER || !backOff(attempt, deadline)) {
          throw failure;
        }
      }
    }
  }

  /// Waits for something that the cluster does in the background, for up to the full timeout.
  ///
  /// @throws Fault `OUTCOME_UNKNOWN` with this detail, if the condition still does not hold
  void await(BooleanSupplier condition, String detail) {
    if (!repeatWhile(condition::getAsBoolean, holds -> !holds)) {
      throw CoreError.OUTCOME_UNKNOWN.fault(detail);
    }
  }

  /// Returns the first result of a query that is not transient, or the last before the timeout.
  <T> T repeatWhile(Supplier<T> query, Predicate<T> isTransient) {
    long deadline = System.nanoTime() + connection.timeout().toNanos();
    for (int attempt = 0; ; attempt++) {
      T result = query.get();
      if (!isTransient.test(result) || !backOff(attempt, deadline)) {
        return result;
      }
    }
  }

  private String newIdempotencyKey() {
    if (System.nanoTime() - confirmedAtNanos >= MAX_REVISION_AGE_NANOS) {
      latestRevision.set(revision());
      confirmedAtNanos = System.nanoTime();
    }
    return latestRevision.get() + "-" + UUID.randomUUID();
  }

  Connection connection() {
    return connection;
  }

  /// Returns the latest revision of the cluster.
  long revision() {
    HttpResponse<byte[]> response = send(Call.get("/v1/revision"));
    return revisionOf(response).orElseThrow(() -> Responses.faultOf(response));
  }

  private static Optional<Long> revisionOf(HttpResponse<?> response) {
    return response.headers().firstValue(REVISION).map(Longs::tryParse);
  }

  private HttpResponse<byte[]> sendWithRetries(Call call) {
    boolean isRead = call.isRead();
    long deadline = System.nanoTime() + connection.timeout().toNanos();
    boolean mayHaveCommitted = false;
    int permanentFailures = 0;
    // The last error that a member reported, which says more than the final attempt's timeout.
    Optional<Fault> reported = Optional.empty();
    for (int attempt = 0; ; attempt++) {
      URI member = endpoints.current();
      long attemptTimeout = INITIAL_ATTEMPT_TIMEOUT_NANOS << Math.min(attempt, MAX_DOUBLINGS);
      long remaining = Math.max(1, deadline - System.nanoTime());
      Fault failure;
      try {
        HttpResponse<byte[]> response = attempt(call, member, Math.min(remaining, attemptTimeout));
        boolean isSameCluster = endpoints.update(response.headers());
        if (isSameCluster) {
          revisionOf(response).ifPresent(it -> latestRevision.accumulateAndGet(it, Math::max));
        }
        if (isSameCluster && mayHaveCommitted && INCONCLUSIVE.contains(response.statusCode())) {
          throw CoreError.OUTCOME_UNKNOWN.fault(
              Responses.faultOf(response), "The response was lost, and a retry was refused.");
        }
        if (isSameCluster && !RETRYABLE.contains(response.statusCode())) {
          return response;
        }
        failure =
            isSameCluster
                ? Responses.faultOf(response)
                : LogError.NO_LEADER.fault("%s now belongs to a different cluster.", member);
        reported = Optional.of(failure);
      } catch (IOException e) {
        failure =
            latestRevision.get() < 0
                ? Failures.ofFirstContact(member, e, isRead)
                : Failures.of(member, e, isRead);
      }
      mayHaveCommitted |=
          !isRead
              && !Failures.isPermanent(failure)
              && !NO_EFFECT.contains(failure.sentinel().kind());
      permanentFailures = Failures.isPermanent(failure) ? permanentFailures + 1 : 0;
      if (permanentFailures == endpoints.count() || !backOff(attempt, deadline)) {
        throw mayHaveCommitted
            ? new Fault(CoreError.OUTCOME_UNKNOWN, reported.orElse(failure).detail(), failure)
            : failure;
      }
      endpoints.failOver(member);
    }
  }

  private HttpResponse<byte[]> attempt(Call call, URI member, long timeoutNanos)
      throws IOException {
    HttpRequest request = call.toRequest(member).timeout(Duration.ofNanos(timeoutNanos)).build();
    try {
      return Responses.requireFromNode(http().send(request, BodyHandlers.ofByteArray()));
    } catch (InterruptedException e) {
      throw Failures.interrupted(e);
    }
  }

  private HttpClient http() {
    HttpClient client = http;
    checkState(client != null, "The client is closed.");
    return client;
  }

  /// Backs off exponentially once every member has been tried. Returns false if the next attempt
  /// would start after the deadline.
  private boolean backOff(int attempt, long deadline) {
    int backoffs = attempt + 1 - endpoints.count();
    long millis = backoffs < 0 ? 0 : INITIAL_BACKOFF_MILLIS << Math.min(backoffs, MAX_DOUBLINGS);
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

  @Override
  public void close() {
    HttpClient client = http;
    http = null;
    if (client != null) {
      client.close();
    }
  }

  /// Sends a request and parses its response. Throws the fault that an error response describes.
  <T extends Record> T read(Class<T> type, Call call) {
    return Responses.bodyOrThrow(type, send(call));
  }

  <T extends Record> T readWithoutFailover(Class<T> type, Call call) {
    return Responses.bodyOrThrow(type, sendWithoutFailover(call));
  }

  void write(Call call) {
    read(Api.WriteResponse.class, call);
  }

  /// Follows the continuation tokens of a paginated endpoint, fetching later pages on demand.
  ///
  /// @param target ends with the parameter that takes the token, such as `?after=`
  <P extends Record> Stream<P> pages(
      Class<P> type, String target, Function<P, Optional<String>> next) {
    Function<String, P> page = after -> read(type, Call.get(target + Call.encodeQuery(after)));
    return Stream.iterate(
            Optional.of(page.apply("")),
            Optional::isPresent,
            (Optional<P> last) -> last.flatMap(next).map(page))
        .map(Optional::orElseThrow);
  }
}
