// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.vault;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Longs;
import io.pawl.app.http.Call;
import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.service.values.Edit;
import io.pawl.app.service.values.ValueReads;
import io.pawl.app.service.values.ValueWrites;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Version 2 of Vault's KV engine, at {@code secret/}. A secret is the value of the same name. */
record KvRoutes(ValueReads reads, ValueWrites writes) {
  private static final String JSON = "application/json";

  /** A version of a secret. It has no data if it is deleted. */
  private record Secret(@Nullable Map<String, @Nullable Object> data, Metadata metadata) {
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
      long version) {
    static Metadata of(ValueVersion version) {
      return new Metadata(
          Instant.ofEpochMilli(version.storedAt()),
          null,
          version.deletedAt() == 0 ? "" : Instant.ofEpochMilli(version.deletedAt()).toString(),
          version.destroyed(),
          version.number());
    }
  }

  /** All versions of a secret. As in Vault, a maximum of 0 versions means the engine's default. */
  private record History(
      boolean casRequired,
      Instant createdTime,
      long currentVersion,
      @Nullable Object customMetadata,
      String deleteVersionAfter,
      int maxVersions,
      long oldestVersion,
      Instant updatedTime,
      Map<Long, Version> versions) {}

  private record Version(Instant createdTime, String deletionTime, boolean destroyed) {}

  void addTo(Routes routes) {
    routes.get("{kv2}/data/*", this::get);
    routes.post("{kv2}/data/*", this::put);
    routes.add("PATCH", "{kv2}/data/*", this::patch);
    routes.delete("{kv2}/data/*", call -> delete(call, false));

    routes.post("{kv2}/delete/*", call -> mark(call, Mark.Kind.DELETE));
    routes.post("{kv2}/undelete/*", call -> mark(call, Mark.Kind.RESTORE));
    routes.post("{kv2}/destroy/*", call -> mark(call, Mark.Kind.DESTROY));

    for (String directory : List.of("{kv2}/metadata", "{kv2}/metadata/*")) {
      routes.add("LIST", directory, this::list);
    }
    routes.get("{kv2}/metadata/*", call -> reads.history(call.valueName()).map(KvRoutes::history));
    routes.delete("{kv2}/metadata/*", call -> delete(call, true));
  }

  private Operation<Response> get(Call call) {
    return reads
        .getUnlessDeleted(call.valueName(), call.number("version").orElse(ValueReads.LATEST))
        .map(
            value -> {
              value.plaintext().ifPresent(call::reserveForJson);
              Secret secret =
                  new Secret(
                      value.plaintext().map(VaultSecret::of).orElse(null),
                      Metadata.of(value.version()));
              return VaultResponse.of(value.plaintext().isPresent() ? 200 : 404, secret, null);
            });
  }

  private Operation<Response> list(Call call) {
    String name = call.wildcard();
    return reads
        .children(name.isEmpty() || name.endsWith("/") ? name : name + "/")
        .map(keys -> VaultResponse.data(Map.of("keys", keys)));
  }

  private Operation<Response> put(Call call) {
    ValueName name = call.valueName();
    Map<?, ?> body = body(call);
    Bytes plaintext = VaultSecret.plaintext(body.get("data"));
    return expectedVersion(body)
        .map(version -> writes.putIfVersion(name, version, JSON, plaintext))
        .orElseGet(() -> writes.put(new Edit.Store(name, Condition.NONE, JSON, plaintext)))
        .map(KvRoutes::written);
  }

  private Operation<Response> patch(Call call) {
    Map<?, ?> body = body(call);
    // Kept as text while the request waits, because the parsed form is far larger.
    Bytes patch = VaultSecret.plaintext(body.get("data"));
    return writes
        .update(
            call.valueName(),
            expectedVersion(body),
            JSON,
            plaintext -> {
              call.reserveForJson(plaintext);
              return VaultSecret.merge(plaintext, patch);
            })
        .map(KvRoutes::written);
  }

  private Operation<Response> delete(Call call, boolean withHistory) {
    return writes.deleteIfPresent(call.valueName(), withHistory).map(done -> Response.of(204));
  }

  private Operation<Response> mark(Call call, Mark.Kind kind) {
    if (!(body(call).get("versions") instanceof List<?> versions)) {
      throw new Fault(Sentinel.INPUT_MALFORMED, "versions must be a list of numbers.");
    }
    return writes
        .mark(call.valueName(), kind, versions.stream().map(KvRoutes::version).toList())
        .map(done -> Response.of(204));
  }

  private static Map<?, ?> body(Call call) {
    call.reserveForJson(call.body());
    return VaultSecret.object(call.body());
  }

  private static Optional<Long> expectedVersion(Map<?, ?> body) {
    Object options = body.get("options");
    // Ignoring malformed options would silently make the write unconditional.
    checkArgument(options == null || options instanceof Map, "options must be an object.");
    return options instanceof Map<?, ?> fields
        ? Optional.ofNullable(fields.get("cas")).map(KvRoutes::version)
        : Optional.empty();
  }

  /** Some clients send numbers as strings. */
  private static long version(@Nullable Object number) {
    Long version = Longs.tryParse(String.valueOf(number));
    if (version == null || version < 0) {
      throw new Fault(Sentinel.INPUT_MALFORMED, "A version must be a number.");
    }
    return version;
  }

  private static Response written(ValueWrites.Written written) {
    return VaultResponse.data(
        new Metadata(Instant.ofEpochMilli(written.at()), null, "", false, written.version()));
  }

  private static Response history(ValueHistory history) {
    Map<Long, Version> versions = new TreeMap<>();
    for (ValueVersion version : history.versions()) {
      Metadata metadata = Metadata.of(version);
      versions.put(
          version.number(),
          new Version(metadata.createdTime(), metadata.deletionTime(), metadata.destroyed()));
    }
    ValueVersion oldest = history.versions().get(0);
    return VaultResponse.data(
        new History(
            false,
            Instant.ofEpochMilli(oldest.storedAt()),
            history.newest().number(),
            null,
            "0s",
            0,
            oldest.number() == 1 ? 0 : oldest.number(),
            Instant.ofEpochMilli(history.newest().storedAt()),
            versions));
  }
}
