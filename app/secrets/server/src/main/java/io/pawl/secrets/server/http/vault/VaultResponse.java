// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.pipeline.Operation;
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
    @Nullable List<String> warnings,
    @Nullable Object auth,
    String mountType) {

  public static Response data(Object data) {
    return data(data, List.of());
  }

  public static Response data(Object data, List<String> warnings) {
    return Response.json(wrap(data, warnings, null));
  }

  /** A token that was issued or renewed. */
  static Response auth(Object auth, List<String> warnings) {
    return Response.json(wrap(null, warnings, auth));
  }

  public static Operation<Response> noContent(Operation<?> operation) {
    return operation.map(done -> Response.of(204));
  }

  /**
   * A secret that was read from a KV mount.
   *
   * @param leaseSeconds after which the client should read it again, or 0
   */
  public static Response secret(int status, Object data, long leaseSeconds) {
    String id = UUID.randomUUID().toString();
    return Response.json(
        status, new VaultResponse(id, "", false, leaseSeconds, data, null, null, null, "kv"));
  }

  /** A listing. As in Vault, an empty one is a 404. */
  public static Response keys(List<String> keys) {
    return keys.isEmpty() ? Response.json(404, Map.of("errors", keys)) : data(Map.of("keys", keys));
  }

  /** The response to a write that returns no data. It has a body only if there are warnings. */
  public static Response warnings(List<String> warnings) {
    return warnings.isEmpty() ? Response.of(204) : Response.json(wrap(null, warnings, null));
  }

  /** Repeats the data at the top level, for old endpoints whose clients predate the wrapper. */
  public static Response dataAlsoAtTopLevel(Map<String, ?> data) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(data);
    fields.putAll(Json.fields(wrap(data, List.of(), null)));
    return Response.json(fields);
  }

  public static Response of(int status, Object data) {
    return Response.json(status, wrap(data, List.of(), null));
  }

  private static VaultResponse wrap(
      @Nullable Object data, List<String> warnings, @Nullable Object auth) {
    String id = UUID.randomUUID().toString();
    return new VaultResponse(
        id, "", false, 0, data, null, warnings.isEmpty() ? null : warnings, auth, "");
  }

  /** Omits everything that may be secret. */
  @Override
  public String toString() {
    return "response " + requestId;
  }
}
