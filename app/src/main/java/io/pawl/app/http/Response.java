// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.pawl.app.client.Api;
import io.pawl.app.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * An HTTP response. No cache may store it, because it may contain a secret.
 *
 * @param chunks if present, the body is this endless stream. It is called for the next chunk once
 *     the client has read the previous one. A failed future ends the response
 */
public record Response(
    int status,
    HttpHeaders headers,
    Bytes body,
    Optional<Supplier<CompletableFuture<Bytes>>> chunks) {

  /** While a body is written, the socket's buffer holds a second copy. */
  static final long COPIES = 2;

  public static Response of(int status) {
    return new Response(status, uncacheable(), Bytes.EMPTY, Optional.empty());
  }

  public static Response of(int status, String type, Bytes body) {
    return new Response(status, uncacheable(), body, Optional.empty()).with("content-type", type);
  }

  public static Response stream(String type, Supplier<CompletableFuture<Bytes>> chunks) {
    return new Response(200, uncacheable(), Bytes.EMPTY, Optional.of(chunks))
        .with("content-type", type);
  }

  public static Response json(Object document) {
    return json(200, document);
  }

  public static Response json(int status, Object document) {
    return of(status, "application/json", Bytes.utf8(Json.write(document) + "\n"));
  }

  /** A problem document (RFC 9457). */
  public static Response problem(Fault fault) {
    Sentinel sentinel = fault.sentinel();
    int status = statusOf(sentinel);
    Api.Problem document =
        new Api.Problem(
            sentinel.description(), status, fault.detail(), sentinel.name(), sentinel.remedy());
    Response problem = json(status, document).with("content-type", Api.PROBLEM_TYPE);
    return status == 503 ? problem.with("retry-after", 1) : problem;
  }

  public static int statusOf(Sentinel sentinel) {
    return switch (sentinel) {
      case INPUT_MALFORMED, NAME_MALFORMED, TOKEN_NOT_RENEWABLE, LOGIN_FAILED -> 400;
      case NOT_AUTHENTICATED, TOKEN_UNKNOWN -> 401;
      case NOT_PERMITTED, LOGIN_METHOD_UNKNOWN, LOGIN_DENIED, ORIGIN_REFUSED -> 403;
      case VALUE_UNKNOWN,
          VERSION_UNKNOWN,
          MEMBER_UNKNOWN,
          RULE_UNKNOWN,
          POLICY_UNKNOWN,
          MOUNT_UNKNOWN,
          ROLE_UNKNOWN,
          SECRET_ID_UNKNOWN,
          TOKEN_NOT_FOUND,
          BACKUP_UNKNOWN,
          REQUEST_MALFORMED ->
          404;
      case METHOD_UNKNOWN -> 405;
      case CHANGES_FORGOTTEN -> 410;
      case VERSION_MISMATCH -> 412;
      case VALUE_TOO_LARGE -> 413;
      case DIRECTORY_TOO_LARGE -> 422;
      case CONDITION_REQUIRED -> 428;
      case OVERLOADED, LOGIN_RATE_LIMITED -> 429;
      case INTERNAL_ERROR -> 500;
      // Another member, or this one a little later, may be able to serve the request.
      case NO_LEADER,
          OUTCOME_UNKNOWN,
          MEMBERS_CHANGING,
          NOT_INITIALIZED,
          MEMBER_SUSPENDED,
          AUTHORIZATION_STALE,
          MOUNT_CHANGED,
          KEY_REPLACED,
          PROVIDER_UNAVAILABLE,
          KEK_UNAVAILABLE,
          KEK_MISMATCH,
          AUDIT_FAILED,
          CLOCK_UNTRUSTED,
          STORE_CLOSED,
          STORE_CORRUPTED,
          STORED_VALUE_MALFORMED,
          STORE_UNAVAILABLE ->
          503;
      case DISK_SPACE_LOW -> 507;
      default -> 409;
    };
  }

  /** How long an overloaded node ignores the connection after this response; usually zero. */
  int backoffSeconds() {
    return status == 429 ? headers.getInt(HttpHeaderNames.RETRY_AFTER, 0) : 0;
  }

  @CanIgnoreReturnValue
  public Response with(String name, Object value) {
    headers.set(name, value);
    return this;
  }

  private static HttpHeaders uncacheable() {
    return new DefaultHttpHeaders().set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
  }
}
