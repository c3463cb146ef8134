// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.OperatorWording;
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

  public static Response revision(long revision) {
    return json(new Api.WriteResponse(revision));
  }

  /** The response to a write that returns nothing but its revision. */
  public static Response done(Result.Done write) {
    return revision(write.revision());
  }

  /** A problem document (RFC 9457). */
  public static Response problem(Fault fault) {
    Problem document = Problem.of(OperatorWording.INSTANCE.applyTo(fault));
    int status = document.status();
    Response problem = json(status, document).with("content-type", Problem.MEDIA_TYPE);
    return status == 503 ? problem.with("retry-after", 1) : problem;
  }

  /** Whether this is a final HTTP status whose response may have a body. */
  public static boolean allowsBody(long status) {
    return status >= 200 && status <= 599 && status != 204 && status != 205 && status != 304;
  }

  /** How long this response asks the client to back off; usually zero. */
  int backoffSeconds() {
    return status == 429 ? headers.getInt(HttpHeaderNames.RETRY_AFTER, 0) : 0;
  }

  @CanIgnoreReturnValue
  public Response with(String name, Object value) {
    // Netty copies an AsciiString at once, and any other string byte by byte.
    headers.set(AsciiString.of(name), AsciiString.of(value.toString()));
    return this;
  }

  private static HttpHeaders uncacheable() {
    return new DefaultHttpHeaders().set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
  }
}
