// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.http;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.features.kv.http.ValueRoutes.path;

import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValuePath;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.MarkKind;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The secrets of Vault's KV engine, in both versions. A secret is the value of the same name. */
public record KvRoutes(ValueReads reads, ValueWrites writes) {
  private static final String JSON = "application/json";

  /** A version of a secret. It has no data if it is deleted. */
  private record Secret(@Nullable Map<?, ?> data, Metadata metadata) {
    /** Omits the plaintext. */
    @Override
    public String toString() {
      return metadata.toString();
    }
  }

  private record Metadata(
      Instant createdTime,
      @Nullable Object customMetadata,
      String deletionTime,
      boolean destroyed,
      long version) {}

  /**
   * The body of a write. The data is kept as text while the request waits, which is far smaller.
   */
  private record Input(Bytes data, Optional<Long> cas, List<String> warnings) {
    private static final String MISPLACED_CAS =
        "The top-level cas was ignored, as in Vault. For a check-and-set, send it in options.";

    static Input of(Call call) {
      return Fields.read(
          call,
          fields -> {
            // Some clients send back the whole secret that they have read.
            fields.ignore("metadata", "version");
            return new Input(
                VaultSecret.plaintext(fields.raw("data").orElse(null)),
                fields.object("options", options -> options.number("cas")),
                fields.raw("cas").isPresent() ? List.of(MISPLACED_CAS) : List.of());
          });
    }
  }

  public void addTo(Routes routes) {
    routes.add("LIST", "{kv1}/*", this::list);
    routes.get("{kv1}/*", this::getUnversioned);
    routes.post("{kv1}/*", this::putUnversioned);
    routes.delete("{kv1}/*", call -> delete(call, true));

    routes.get("{kv2}/data/*", this::get);
    routes.post("{kv2}/data/*", this::put);
    routes.add("PATCH", "{kv2}/data/*", this::patch);
    routes.delete("{kv2}/data/*", call -> delete(call, false));

    routes.post("{kv2}/delete/*", call -> mark(call, MarkKind.DELETE));
    routes.post("{kv2}/undelete/*", call -> mark(call, MarkKind.RESTORE));
    routes.post("{kv2}/destroy/*", call -> mark(call, MarkKind.DESTROY));

    routes.add("LIST", "{kv2}/metadata", this::list);
    routes.add("LIST", "{kv2}/metadata/*", this::list);
    routes.delete("{kv2}/metadata/*", call -> delete(call, true));
  }

  private Operation<Response> getUnversioned(Call call) {
    return reads
        .getLeased(path(call))
        .map(
            value -> {
              Map<?, ?> fields = fields(value.plaintext(), call);
              long ttl = VaultSecret.ttl(fields).orElse(value.defaultTtl());
              return VaultResponse.secret(200, fields, ttl / 1000);
            });
  }

  private Operation<Response> putUnversioned(Call call) {
    call.reserveForJson(call.body());
    Map<?, ?> fields = VaultSecret.object(call.body());
    checkArgument(!fields.isEmpty(), "missing data fields");
    return VaultResponse.noContent(
        writes.put(
            new Edit.Store(path(call), Condition.NONE, JSON, VaultSecret.plaintext(fields))));
  }

  private Operation<Response> get(Call call) {
    return reads
        .getUnlessDeleted(path(call), call.number("version").orElse(ValueReads.LATEST))
        .map(
            value -> {
              ValueVersion version = value.version();
              Secret secret =
                  new Secret(
                      value.plaintext().map(plaintext -> fields(plaintext, call)).orElse(null),
                      new Metadata(
                          Instant.ofEpochMilli(version.storedAt()),
                          custom(value.metadata()),
                          deletionTime(version),
                          version.destroyed(),
                          version.number()));
              return VaultResponse.secret(value.plaintext().isPresent() ? 200 : 404, secret, 0);
            });
  }

  private static Map<?, ?> fields(Bytes plaintext, Call call) {
    call.reserveForJson(plaintext);
    return VaultSecret.of(plaintext);
  }

  private Operation<Response> list(Call call) {
    if (call.isTrue("deleted")) {
      return reads
          .childrenWithDeletions(call.mount(), call.wildcard())
          .map(
              found ->
                  VaultResponse.data(Map.of("keys", found.children(), "deleted", found.deleted())));
    }
    return reads.children(call.mount(), call.wildcard()).map(VaultResponse::keys);
  }

  private Operation<Response> put(Call call) {
    ValuePath path = path(call);
    Input input = Input.of(call);
    return writes
        .putIfVersion(path, input.cas(), JSON, input.data())
        .map(stored -> stored(stored, input));
  }

  private Operation<Response> patch(Call call) {
    ValuePath path = path(call);
    Input input = Input.of(call);
    return writes
        .update(
            path,
            input.cas(),
            JSON,
            plaintext -> {
              call.reserveForJson(plaintext);
              return VaultSecret.merge(plaintext, input.data());
            })
        .map(stored -> stored(stored, input));
  }

  private Operation<Response> delete(Call call, boolean withHistory) {
    return VaultResponse.noContent(writes.deleteIfPresent(path(call), withHistory));
  }

  private Operation<Response> mark(Call call, MarkKind kind) {
    List<Long> versions =
        Fields.read(call, fields -> fields.strings("versions")).orElse(List.of()).stream()
            .map(number -> Fields.parseNumber("A version", number))
            .toList();
    checkArgument(!versions.isEmpty(), "versions must be a list of numbers.");
    return VaultResponse.noContent(writes.mark(path(call), kind, versions));
  }

  private static Response stored(ValueWrites.Stored stored, Input input) {
    long at = stored.written().at();
    long expiry = stored.metadata().settings().combinedWith(stored.defaults()).expiry(at);
    return VaultResponse.data(
        new Metadata(
            Instant.ofEpochMilli(at),
            custom(stored.metadata()),
            time(expiry),
            false,
            stored.written().version()),
        input.warnings());
  }

  static @Nullable Map<String, String> custom(ValueMetadata metadata) {
    return metadata.custom().isEmpty() ? null : metadata.custom();
  }

  /** Vault has one field for when a version was deleted, and for when it will be. */
  static String deletionTime(ValueVersion version) {
    return time(version.deletedAt() == 0 ? version.expiresAt() : version.deletedAt());
  }

  private static String time(long millis) {
    return millis == 0 ? "" : Instant.ofEpochMilli(millis).toString();
  }
}
