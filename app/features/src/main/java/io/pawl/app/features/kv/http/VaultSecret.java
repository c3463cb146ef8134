// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.http;

import io.pawl.app.api.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the plaintext of a value and the fields of a Vault secret. A JSON object
 * supplies its own fields. Other text appears in the field {@code value}, and binary data in {@code
 * base64}.
 */
final class VaultSecret {
  private VaultSecret() {}

  static Map<String, @Nullable Object> of(Bytes content) {
    Optional<String> utf8 = content.decodeUtf8();
    return utf8.flatMap(VaultSecret::fields)
        .orElseGet(
            () ->
                utf8.<Map<String, @Nullable Object>>map(value -> Map.of("value", value))
                    .orElseGet(
                        () ->
                            Map.of(
                                "base64", Base64.getEncoder().encodeToString(content.toArray()))));
  }

  private static Optional<Map<String, @Nullable Object>> fields(String json) {
    try {
      return json.startsWith("{") && Json.read(json) instanceof Map<?, ?> object
          ? Optional.of(copy(object))
          : Optional.empty();
    } catch (Fault notJson) {
      return Optional.empty();
    }
  }

  private static Map<String, @Nullable Object> copy(Map<?, ?> object) {
    Map<String, @Nullable Object> copy = new LinkedHashMap<>();
    object.forEach((name, value) -> copy.put(String.valueOf(name), value));
    return copy;
  }

  /** Reads the body of a request. */
  static Map<?, ?> object(Bytes body) {
    if (Json.read(body.decodeUtf8().orElse("")) instanceof Map<?, ?> object) {
      return object;
    }
    throw CoreError.INPUT_MALFORMED.fault("The body must be a JSON object.");
  }

  /** The plaintext that is stored for the field {@code data} of a request. */
  static Bytes plaintext(@Nullable Object data) {
    if (data instanceof Map<?, ?> fields) {
      return Bytes.wrap(Json.write(fields).getBytes(StandardCharsets.UTF_8));
    }
    throw CoreError.INPUT_MALFORMED.fault("data must be an object with the fields of the secret.");
  }

  /** Applies a JSON merge patch (RFC 7396). */
  static Bytes merge(Bytes content, Bytes patch) {
    return plaintext(merge(of(content), object(patch)));
  }

  private static Map<String, @Nullable Object> merge(Map<?, ?> before, Map<?, ?> changes) {
    Map<String, @Nullable Object> merged = copy(before);
    changes.forEach(
        (name, change) -> {
          String field = String.valueOf(name);
          if (change == null) {
            merged.remove(field);
          } else if (change instanceof Map<?, ?> inner) {
            merged.put(
                field,
                merge(merged.get(field) instanceof Map<?, ?> nested ? nested : Map.of(), inner));
          } else {
            merged.put(field, change);
          }
        });
    return merged;
  }
}
