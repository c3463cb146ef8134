// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http.vault;

import io.pawl.app.api.json.Json;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.pipeline.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The wrapper of every successful response. Vault's clients require even its empty fields. */
public record VaultResponse(
    String requestId,
    String leaseId,
    boolean renewable,
    long leaseDuration,
    @Nullable Object data,
    @Nullable Object wrapInfo,
    @Nullable Object warnings,
    @Nullable Object auth,
    String mountType) {

  public static Response data(Object data) {
    return of(200, data, null);
  }

  public static Operation<Response> noContent(Operation<?> operation) {
    return operation.map(done -> Response.of(204));
  }

  /** A secret that was read from a KV mount. */
  public static Response secret(int status, Object data) {
    String id = UUID.randomUUID().toString();
    return Response.json(status, new VaultResponse(id, "", false, 0, data, null, null, null, "kv"));
  }

  /** A listing. As in Vault, an empty one is a 404. */
  public static Response keys(List<String> keys) {
    return keys.isEmpty() ? Response.json(404, Map.of("errors", keys)) : data(Map.of("keys", keys));
  }

  public static Response warning(String warning) {
    return Response.json(wrap(null, List.of(warning), null));
  }

  /** Repeats the data at the top level, for old endpoints whose clients predate the wrapper. */
  public static Response dataAlsoAtTopLevel(Map<String, ?> data) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(data);
    fields.putAll(Json.fields(wrap(data, null, null)));
    return Response.json(fields);
  }

  public static Response of(int status, @Nullable Object data, @Nullable Object auth) {
    return Response.json(status, wrap(data, null, auth));
  }

  private static VaultResponse wrap(
      @Nullable Object data, @Nullable Object warnings, @Nullable Object auth) {
    String id = UUID.randomUUID().toString();
    return new VaultResponse(id, "", false, 0, data, null, warnings, auth, "");
  }

  /** Omits everything that may be secret. */
  @Override
  public String toString() {
    return "response " + requestId;
  }
}
