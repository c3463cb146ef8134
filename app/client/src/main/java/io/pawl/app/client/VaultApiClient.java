// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.app.api.json.Json;
import io.pawl.app.client.HttpTransport.Call;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The client that imports use for Vault's API. It reads from Vault or Pawl, and writes only to
 * Pawl. Paths are relative to {@code /v1/}.
 *
 * <p>A request that the server refuses throws a {@link Fault} with the server's reason. One that
 * gets no definitive response throws {@code IMPORT_INTERRUPTED}.
 */
public final class VaultApiClient {
  private final HttpTransport transport;

  VaultApiClient(HttpTransport transport) {
    this.transport = transport;
  }

  /** A JSON object in a response. A missing or null field reads as empty. */
  public record Data(Map<?, ?> fields) {
    public static final Data EMPTY = new Data(Map.of());

    private static Data of(@Nullable Object json) {
      return json instanceof Map<?, ?> fields ? new Data(fields) : EMPTY;
    }

    public Data object(String name) {
      return of(fields.get(name));
    }

    public String string(String name) {
      return fields.get(name) instanceof String string ? string : "";
    }

    public long number(String name) {
      return fields.get(name) instanceof Long number ? number : 0;
    }

    public boolean flag(String name) {
      return Boolean.TRUE.equals(fields.get(name));
    }

    /** Omits the fields, which may be secret. */
    @Override
    public String toString() {
      return fields.size() + " fields";
    }
  }

  private record Body(Optional<Object> data, Optional<List<String>> errors) {}

  /** Returns the response's {@code data}, or empty if nothing exists at the path. */
  public Optional<Data> read(String path) {
    return get(target(path));
  }

  /** Like {@link #read(String)}, for one version of a secret. */
  public Optional<Data> read(String path, long version) {
    return get(target(path) + "?version=" + version);
  }

  /** Returns the entries of a directory. Those of subdirectories end with a slash. */
  public List<String> list(String path) {
    Data listing = get(target(path) + "?list=true").orElse(Data.EMPTY);
    return listing.fields().get("keys") instanceof List<?> keys
        ? keys.stream().map(String::valueOf).toList()
        : List.of();
  }

  public void write(String path, Map<?, ?> fields) {
    requireSuccess(send(new Call("POST", target(path), Bytes.utf8(Json.write(fields)), Map.of())));
  }

  public void delete(String path) {
    requireSuccess(send(Call.of("DELETE", target(path))));
  }

  private static String target(String path) {
    return Call.path("/v1", path);
  }

  private Optional<Data> get(String target) {
    HttpResponse<byte[]> response = send(Call.get(target));
    if (response.statusCode() == 404) {
      return Optional.empty();
    }
    requireSuccess(response);
    return Json.readResponse(response.body(), Body.class).data().map(Data::of);
  }

  private HttpResponse<byte[]> send(Call call) {
    try {
      return transport.send(call.with("X-Vault-Request", "true"));
    } catch (Fault e) {
      throw new Fault(Sentinel.IMPORT_INTERRUPTED, e.detail(), e);
    }
  }

  private static void requireSuccess(HttpResponse<byte[]> response) {
    int status = response.statusCode();
    if (status / 100 != 2) {
      boolean isJson = response.headers().allValues("Content-Type").contains("application/json");
      Optional<List<String>> errors =
          isJson ? Json.readResponse(response.body(), Body.class).errors() : Optional.empty();
      throw new Fault(
          status / 100 == 4 ? Sentinel.INPUT_MALFORMED : Sentinel.IMPORT_INTERRUPTED,
          "%s returned HTTP %s: %s"
              .formatted(response.uri(), status, String.join(" ", errors.orElse(List.of()))));
    }
  }
}
