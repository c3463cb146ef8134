// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.net.UrlEscapers;
import io.pawl.core.internal.protocol.json.Json;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Optional;

/// An HTTP request that is not bound to a member yet, so that it can be retried on another.
///
/// @param target the path and the query
/// @param body is sent as JSON
/// @param idempotencyKey lets the cluster recognize a retry of a write, and apply the write only
///   once
record Call(String method, String target, Optional<Record> body, Optional<String> idempotencyKey) {
  static Call get(String target) {
    return of("GET", target);
  }

  static Call post(String target) {
    return of("POST", target);
  }

  static Call of(String method, String target) {
    return new Call(
        method, target, /* body= */ Optional.empty(), /* idempotencyKey= */ Optional.empty());
  }

  /// Escapes the value of a query parameter, for use in a target.
  static String escape(String value) {
    return UrlEscapers.urlFormParameterEscaper().escape(value);
  }

  Call withBody(Record json) {
    return new Call(method, target, Optional.of(json), idempotencyKey);
  }

  Call withIdempotencyKey(String key) {
    return new Call(method, target, body, Optional.of(key));
  }

  boolean isRead() {
    return method.equals("GET");
  }

  HttpRequest.Builder toRequest(URI member) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(member + target))
            .method(method, BodyPublishers.ofString(body.map(Json::write).orElse("")));
    body.ifPresent(_ -> request.header("Content-Type", "application/json"));
    idempotencyKey.ifPresent(key -> request.header("Idempotency-Key", key));
    return request;
  }
}
