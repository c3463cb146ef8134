// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.common.net.UrlEscapers;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.api.SecretPath;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.HashMap;
import java.util.Map;

/** A request that is not bound to a particular member. */
record Call(String method, String target, Bytes body, Map<String, String> headers) {
  private static final String AUTHORIZATION = "Authorization";

  static Call get(String target) {
    return of("GET", target);
  }

  static Call of(String method, String target) {
    return new Call(method, target, Bytes.EMPTY, Map.of());
  }

  static Call of(String method, String target, Record document) {
    Bytes body = Bytes.utf8(Json.write(document));
    return new Call(method, target, body, Map.of("Content-Type", "application/json"));
  }

  /** A request to Vault's API. The {@code Accept} header makes Pawl report an error's sentinel. */
  static Call vault(String method, String target, Bytes body) {
    return new Call(
        method, target, body, Map.of("X-Vault-Request", "true", "Accept", Problem.MEDIA_TYPE));
  }

  /** A {@code POST} to Vault's API, at a path that is relative to {@code /v1/}. */
  static Call vaultPost(String path, Map<?, ?> fields) {
    return vault("POST", path("/v1", path), Bytes.utf8(Json.write(fields)));
  }

  static String path(String base, String name) {
    return base + "/" + UrlEscapers.urlPathSegmentEscaper().escape(name).replace("%2F", "/");
  }

  /** The target of a value. It has a query, to which parameters can be appended. */
  static String valueTarget(SecretPath path) {
    return inMountOf(path, path("/v1/values", path.rest()));
  }

  /** Like {@link #valueTarget}, for an endpoint that takes a prefix. */
  static String prefixTarget(String endpoint, SecretPath prefix) {
    return inMountOf(prefix, endpoint) + "&prefix=" + encodeQuery(prefix.rest());
  }

  static String inMountOf(SecretPath path, String endpoint) {
    return endpoint + "?mount=" + encodeQuery(path.root());
  }

  static String encodeQuery(String value) {
    return UrlEscapers.urlFormParameterEscaper().escape(value);
  }

  Call with(String name, String value) {
    Map<String, String> copy = new HashMap<>(headers);
    copy.put(name, value);
    return new Call(method, target, body, copy);
  }

  Call withToken(String token) {
    return with(AUTHORIZATION, "Bearer " + token);
  }

  boolean hasToken(String token) {
    return ("Bearer " + token).equals(headers.get(AUTHORIZATION));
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

  /** Omits the query, the body and the headers, which may be secret. */
  @Override
  public String toString() {
    return method + " " + URI.create(target).getPath();
  }

  HttpRequest.Builder toRequest(URI member) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(member + target))
            .method(method, BodyPublishers.ofByteArray(body.toArray()));
    headers.forEach(request::header);
    return request;
  }
}
