// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.primitives.Longs;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Sends requests to the cluster, in one of two ways. Not thread-safe.
///
/// - [#send] fails over between members until one responds or the timeout expires. A write is safe
///   to retry, because all its attempts carry the same idempotency key.
/// - [#sendWithoutFailover(Call)] stays with one member, and waits much longer. It is for work that
///   may copy the whole state, and for requests that concern a particular member.
final class HttpTransport implements AutoCloseable {
  /// The status codes after which a retry may succeed, later or on another member: Too Many
  /// Requests and Service Unavailable.
  static final Set<Integer> RETRYABLE = Set.of(429, 503);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /// The timeout of the first attempt, in case the member is paused. It doubles with each retry.
  private static final long INITIAL_ATTEMPT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long INITIAL_BACKOFF_MILLIS = 20;
  private static final int MAX_DOUBLINGS = 5;

  private final Connection connection;
  private final Endpoints endpoints;
  private final HttpClient http;

  /// Creates a transport. No connection is opened until the first request.
  HttpTransport(Connection connection) {
    this.connection = connection;
    this.endpoints = new Endpoints(connection);
    this.http = connection.httpClientBuilder().connectTimeout(CONNECT_TIMEOUT).build();
  }

  Connection connection() {
    return connection;
  }

  /// Sends a request with retries, and parses its response.
  ///
  /// @throws Fault the error that a member has reported, or why none has responded. It is
  ///   `OUTCOME_UNKNOWN` if the request may still have taken effect
  <T extends Record> T send(Class<T> type, Call call) {
    Call repeatable = call.isRead() ? call : call.withIdempotencyKey(newIdempotencyKey());
    return Responses.bodyOrThrow(type, sendWithRetries(repeatable));
  }

  /// A key starts with the current revision, which dates the write. The cluster remembers the
  /// result of the write for a minute from then.
  private String newIdempotencyKey() {
    return readRevision() + "-" + UUID.randomUUID();
  }

  /// Fails over until a member has confirmed with a quorum that it is up to date. Call this before
  /// a request that stays with one member.
  void findServingMember() {
    readRevision();
  }

  private long readRevision() {
    HttpResponse<byte[]> response = sendWithRetries(Call.get("/v1/revision"));
    return response
        .headers()
        .firstValue("Pawl-Revision")
        .map(Longs::tryParse)
        .orElseThrow(() -> Responses.faultOf(response));
  }

  private HttpResponse<byte[]> sendWithRetries(Call call) {
    long deadline = deadline();
    FailedAttempts failures = new FailedAttempts(call);
    for (int attempt = 0; ; attempt++) {
      URI member = endpoints.current();
      Fault failure;
      try {
        HttpResponse<byte[]> response = sendOnce(call, member, timeoutNanosOf(attempt, deadline));
        if (!endpoints.learnFrom(response.headers())) {
          failure = LogError.NO_LEADER.fault("%s now belongs to a different cluster.", member);
        } else if (RETRYABLE.contains(response.statusCode())) {
          failure = Responses.faultOf(response);
        } else {
          return failures.requireConclusive(response);
        }
        failures.add(failure, /* hasResponse= */ true);
      } catch (IOException e) {
        failure =
            endpoints.hasReachedCluster()
                ? Failures.of(member, e, call.isRead())
                : Failures.ofFirstContact(member, e, call.isRead());
        failures.add(failure, /* hasResponse= */ false);
      }
      boolean isFutileOnEveryMember = failures.permanentInARow() == endpoints.count();
      if (isFutileOnEveryMember || !backOff(attempt, deadline)) {
        throw failures.faultOfCall(failure);
      }
      endpoints.failOver();
    }
  }

  /// Starts work that may take long, on a member that is up to date, and waits for its response.
  <T extends Record> T postToServingMember(Class<T> type, String target) {
    findServingMember();
    return sendWithoutFailover(type, Call.post(target));
  }

  /// Like [#sendWithoutFailover(Call)], and parses the response.
  <T extends Record> T sendWithoutFailover(Class<T> type, Call call) {
    return Responses.bodyOrThrow(type, sendWithoutFailover(call));
  }

  /// Sends a request to the current member without failing over, and waits up to the bulk timeout
  /// for the response, which may be an error. A write carries no idempotency key, so it is retried
  /// only if no connection could be established.
  HttpResponse<byte[]> sendWithoutFailover(Call call) {
    URI member = endpoints.current();
    long deadline = deadline();
    for (int attempt = 0; ; attempt++) {
      try {
        return sendOnce(call, member, connection.bulkTimeout().toNanos());
      } catch (IOException e) {
        Fault failure = Failures.of(member, e, call.isRead());
        boolean isSafeToRetry = failure.sentinel() == LogError.NO_LEADER;
        if (!isSafeToRetry || !backOff(attempt, deadline)) {
          throw failure;
        }
      }
    }
  }

  /// Returns the first result of a query that is not transient, or the last before the timeout.
  <T> T repeatWhile(Supplier<T> query, Predicate<T> isTransient) {
    long deadline = deadline();
    for (int attempt = 0; ; attempt++) {
      T result = query.get();
      if (!isTransient.test(result) || !backOff(attempt, deadline)) {
        return result;
      }
    }
  }

  private HttpResponse<byte[]> sendOnce(Call call, URI member, long timeoutNanos)
      throws IOException {
    HttpRequest request = call.toRequest(member).timeout(Duration.ofNanos(timeoutNanos)).build();
    try {
      return Responses.requireFromNode(http.send(request, BodyHandlers.ofByteArray()));
    } catch (InterruptedException e) {
      throw Failures.interrupted(e);
    }
  }

  private long deadline() {
    return System.nanoTime() + connection.timeout().toNanos();
  }

  private static long timeoutNanosOf(int attempt, long deadline) {
    long doubled = INITIAL_ATTEMPT_TIMEOUT_NANOS << Math.min(attempt, MAX_DOUBLINGS);
    return Math.clamp(deadline - System.nanoTime(), 1, doubled);
  }

  /// Backs off exponentially once every member has been tried. Returns false if the next attempt
  /// would start after the deadline.
  private boolean backOff(int attempt, long deadline) {
    int earlierBackoffs = attempt + 1 - endpoints.count();
    long millis =
        earlierBackoffs < 0
            ? 0
            : INITIAL_BACKOFF_MILLIS << Math.min(earlierBackoffs, MAX_DOUBLINGS);
    if (System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis) >= deadline) {
      return false;
    }
    try {
      Thread.sleep(millis);
    } catch (InterruptedException _) {
      // The next attempt will fail immediately.
      Thread.currentThread().interrupt();
    }
    return true;
  }

  @Override
  public void close() {
    http.close();
  }
}
