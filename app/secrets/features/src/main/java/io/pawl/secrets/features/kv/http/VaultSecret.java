// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.http;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.vault.Fields;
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

  static Map<?, ?> of(Bytes content) {
    Optional<String> text = content.decodeUtf8();
    if (text.isEmpty()) {
      return Map.of("base64", Base64.getEncoder().encodeToString(content.toArray()));
    }
    return fields(text.get()).orElseGet(() -> Map.of("value", text.get()));
  }

  private static Optional<Map<?, ?>> fields(String json) {
    try {
      return json.startsWith("{") && Json.read(json) instanceof Map<?, ?> object
          ? Optional.of(object)
          : Optional.empty();
    } catch (Fault notJson) {
      return Optional.empty();
    }
  }

  /** How long a secret asks to be cached, in milliseconds. A malformed duration is only data. */
  static Optional<Long> ttl(Map<?, ?> fields) {
    Object ttl = fields.containsKey("ttl") ? fields.get("ttl") : fields.get("lease");
    try {
      return Optional.ofNullable(ttl).map(value -> Fields.parseMillis("ttl", value.toString()));
    } catch (IllegalArgumentException notADuration) {
      return Optional.empty();
    }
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

  private static Map<?, ?> merge(Map<?, ?> before, Map<?, ?> changes) {
    Map<Object, @Nullable Object> merged = new LinkedHashMap<>(before);
    changes.forEach(
        (field, change) -> {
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
