// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.state.mount.Mount;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** An HTTP request, as a route reads it. Its accessors throw if that part is malformed. */
public final class Call implements HttpInput {
  /** The memory for a request's state in the pipeline, its audit records and a short response. */
  static final long BASE_BYTES = 8 << 10;

  private static final String VAULT_TOKEN = "X-Vault-Token";
  private static final String BEARER = "Bearer ";
  private static final int MAX_PARAMETERS = 32;

  private final String method;
  private final QueryStringDecoder target;
  private final HttpHeaders headers;
  private final Bytes body;
  private final Lease lease;
  private final Match match;

  /**
   * What a route found in the path.
   *
   * @param wildcard still percent-encoded
   */
  record Match(Optional<Mount> mount, String wildcard) {}

  Call(String method, String uri, HttpHeaders headers, Bytes body, Lease lease) {
    this(
        method, decoder(percentEncode(uri)), headers, body, lease, new Match(Optional.empty(), ""));
  }

  Call(
      String method,
      QueryStringDecoder target,
      HttpHeaders headers,
      Bytes body,
      Lease lease,
      Match match) {
    this.method = method;
    this.target = target;
    this.headers = headers;
    this.body = body;
    this.lease = lease;
    this.match = match;
  }

  /** The same request, as a route has matched it. */
  Call matched(Match found) {
    return new Call(method, target, headers, body, lease, found);
  }

  /** The same request, with a method that means the same. */
  public Call withMethod(String synonym) {
    return new Call(synonym, target, headers, body, lease, match);
  }

  /** The same request as a {@code LIST}, whose path has no trailing slash. */
  public Call asListing() {
    String directory = path().endsWith("/") ? path().substring(0, path().length() - 1) : path();
    return new Call(
        "LIST", decoder(directory + "?" + target.rawQuery()), headers, body, lease, match);
  }

  private static QueryStringDecoder decoder(String uri) {
    return new QueryStringDecoder(
        uri, UTF_8, /* hasPath= */ true, MAX_PARAMETERS, /* semicolonIsNormalChar= */ true);
  }

  /** Percent-encodes non-ASCII bytes, which curl sends raw and Netty reads as characters. */
  private static String percentEncode(String uri) {
    if (CharMatcher.ascii().matchesAllOf(uri)) {
      return uri;
    }
    StringBuilder encoded = new StringBuilder();
    uri.chars().forEach(c -> encoded.append(c < 0x80 ? (char) c : "%%%02X".formatted(c)));
    return encoded.toString();
  }

  public String method() {
    return method;
  }

  /** The path as it was sent, still percent-encoded. */
  public String path() {
    return target.rawPath();
  }

  /** The mount that the route's pattern starts with, or that {@code ?mount} names. */
  public Mount mount() {
    return match.mount().orElseThrow();
  }

  @Override
  public String wildcard() {
    String encoded = match.wildcard();
    String decoded = decode(decoder(encoded)::path);
    // Reject any U+FFFD that the client did not send. Malformed bytes all decode to it, so
    // different names would collide.
    if (decoded.indexOf('\uFFFD') >= 0
        && CharMatcher.is('\uFFFD').countIn(decoded)
            >= Splitter.on("%EF%BF%BD").splitToList(Ascii.toUpperCase(encoded)).size()) {
      throw ApiError.NAME_MALFORMED.fault("The name is not valid UTF-8.");
    }
    return decoded;
  }

  /** Runs a decoder, and replaces Netty's error message, which would quote the request. */
  private static <T> T decode(Supplier<T> decoder) {
    try {
      return decoder.get();
    } catch (IllegalArgumentException e) {
      throw CoreError.INPUT_MALFORMED.fault("The URL has an invalid percent-encoding.");
    }
  }

  public Set<String> parameterNames() {
    return decode(target::parameters).keySet();
  }

  @Override
  public List<String> parameters(String name) {
    return Optional.ofNullable(decode(target::parameters).get(name)).orElse(List.of());
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  List<String> headers(String name) {
    return headers.getAll(name);
  }

  /**
   * The bearer token. A malformed {@code Authorization} header counts as an invalid token, so that
   * the request never falls back to the privileges of its connection. The token of a console
   * session is withheld, so that no route can reveal it to the page.
   */
  public Optional<String> token() {
    return bearerToken(headers);
  }

  /** Whether the request has a bearer token or a console session, valid or not. */
  public boolean presentsToken() {
    return presentedToken(headers).isPresent();
  }

  static Optional<String> presentedToken(HttpHeaders headers) {
    return bearerToken(headers).or(() -> SessionCookie.token(headers));
  }

  private static Optional<String> bearerToken(HttpHeaders headers) {
    return Optional.ofNullable(headers.get(VAULT_TOKEN))
        .filter(token -> !token.isEmpty())
        .or(() -> Optional.ofNullable(headers.get("Authorization")).map(Call::withoutScheme));
  }

  private static String withoutScheme(String authorization) {
    boolean isBearer = authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
    return isBearer ? authorization.substring(BEARER.length()) : "";
  }

  public Bytes body() {
    return body;
  }

  @Override
  public <T extends Record> T json(Class<T> type) {
    reserveForJson(body);
    return Json.read(body.toArray(), type);
  }

  /**
   * Charges the request for parsing this text, or for converting it to JSON.
   *
   * @throws Fault {@code OVERLOADED}
   */
  public void reserveForJson(Bytes text) {
    lease.reserve(Json.footprint(text));
  }

  Lease lease() {
    return lease;
  }
}
