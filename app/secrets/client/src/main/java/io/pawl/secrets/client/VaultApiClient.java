// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.Call;
import io.pawl.operator.HttpTransport;
import io.pawl.operator.OperatorWording;
import io.pawl.secrets.api.Problems;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client for Vault's API, which manages policies, mounts, roles, groups and transit keys. It
 * can also read from Vault itself, as an import does. Paths are relative to {@code /v1/}.
 *
 * <p>A failed request throws a {@link Fault} with the server's sentinel. Vault has none, so its
 * refusals are reported as {@code NOT_PERMITTED} or {@code INPUT_MALFORMED}.
 */
public final class VaultApiClient {
  private final HttpTransport transport;
  private final Consumer<String> warnings;

  VaultApiClient(HttpTransport transport) {
    this(transport, warning -> {});
  }

  private VaultApiClient(HttpTransport transport, Consumer<String> warnings) {
    this.transport = transport;
    this.warnings = warnings;
  }

  /**
   * Returns a client that reports the warnings of writes and logins, such as an unknown policy or a
   * capped TTL. By default, they are discarded.
   */
  public VaultApiClient warningTo(Consumer<String> listener) {
    return new VaultApiClient(transport, listener);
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

    public List<String> strings(String name) {
      return fields.get(name) instanceof List<?> list
          ? list.stream().map(String::valueOf).toList()
          : List.of();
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

  private record Body(
      Optional<Object> data,
      Optional<Object> auth,
      Optional<List<String>> errors,
      Optional<List<String>> warnings) {
    static final Body EMPTY =
        new Body(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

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
    return get(target(path) + "?list=true").orElse(Data.EMPTY).strings("keys");
  }

  /** Writes to a path. Returns the response's {@code auth}, if any, or else its {@code data}. */
  @CanIgnoreReturnValue
  public Data write(String path, Map<?, ?> fields) {
    return resultOf(transport.send(Calls.vaultPost(path, fields)));
  }

  /** Like {@link #write}, for an endpoint that changes nothing, such as {@code oidc/auth_url}. */
  public Data query(String path, Map<?, ?> fields) {
    return resultOf(transport.sendQuery(Calls.vaultPost(path, fields)));
  }

  public void delete(String path) {
    requireSuccess(transport.send(Calls.vault("DELETE", target(path), Bytes.EMPTY)));
  }

  /** Logs in once, and returns the response's {@code auth}. This client does not use the token. */
  public Data logIn(Login login) {
    return resultOf(transport.sendQuery(login.request()));
  }

  /**
   * Completes an OIDC login, and returns the response's {@code auth}. An authorization code can be
   * redeemed only once, so a failure is not retried: start a new login instead.
   *
   * @param path such as {@code auth/oidc/oidc/callback}
   * @param parameters those of the provider's redirect, and the {@code client_nonce}
   */
  public Data oidcCallback(String path, Map<String, String> parameters) {
    String query =
        parameters.entrySet().stream()
            .map(it -> Call.encodeQuery(it.getKey()) + "=" + Call.encodeQuery(it.getValue()))
            .collect(joining("&", "?", ""));
    return resultOf(transport.sendOnce(Calls.vault("GET", target(path) + query, Bytes.EMPTY)));
  }

  private static String target(String path) {
    return Call.path("/v1", path);
  }

  private Optional<Data> get(String target) {
    HttpResponse<byte[]> response = transport.send(Calls.vault("GET", target, Bytes.EMPTY));
    if (response.statusCode() == 404) {
      return Optional.empty();
    }
    requireSuccess(response);
    return bodyOf(response).data().map(Data::of);
  }

  /** Reports a response's warnings, and returns its token, if it has one, or else its data. */
  private Data resultOf(HttpResponse<byte[]> response) {
    requireSuccess(response);
    Body body = bodyOf(response);
    body.warnings().orElse(List.of()).forEach(warnings);
    return body.auth().or(body::data).map(Data::of).orElse(Data.EMPTY);
  }

  private static Body bodyOf(HttpResponse<byte[]> response) {
    return response.body().length == 0
        ? Body.EMPTY
        : Json.readResponse(response.body(), Body.class);
  }

  private static void requireSuccess(HttpResponse<byte[]> response) {
    if (response.statusCode() / 100 != 2) {
      throw hasType(response, Problem.MEDIA_TYPE)
          ? Problems.fromResponse(response)
          : foreignError(response);
    }
  }

  /** Describes an error from Vault or a proxy. Omits the query, which may contain a credential. */
  private static Fault foreignError(HttpResponse<byte[]> response) {
    Body body = hasType(response, "application/json") ? bodyOf(response) : Body.EMPTY;
    return OperatorWording.INSTANCE.applyTo(
        new Fault(
            sentinelOf(response.statusCode()),
            "%s returned HTTP %s: %s"
                .formatted(
                    response.uri().resolve(response.uri().getRawPath()),
                    response.statusCode(),
                    String.join(" ", body.errors().orElse(List.of())).strip())));
  }

  private static Sentinel sentinelOf(int status) {
    if (status == 403) {
      return RequestError.NOT_PERMITTED;
    }
    return status / 100 == 4 ? CoreError.INPUT_MALFORMED : RequestError.REQUEST_MALFORMED;
  }

  private static boolean hasType(HttpResponse<?> response, String mediaType) {
    return response.headers().allValues("Content-Type").contains(mediaType);
  }
}
