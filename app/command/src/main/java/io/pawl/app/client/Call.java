// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.net.UrlEscapers;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.HashMap;
import java.util.Map;

/// A request that is not bound to a particular member.
record Call(String method, String target, Bytes body, Map<String, String> headers) {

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

  static String encodeQuery(String value) {
    return UrlEscapers.urlFormParameterEscaper().escape(value);
  }

  Call with(String name, String value) {
    Map<String, String> copy = new HashMap<>(headers);
    copy.put(name, value);
    return new Call(method, target, body, copy);
  }

  boolean isRead() {
    return method.equals("GET");
  }

  /// Omits the query, the body and the headers, which may be secret.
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
