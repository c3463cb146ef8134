// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.http;

import static io.pawl.secrets.features.kv.http.ValueRoutes.path;

import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.ValueHistory;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The metadata of secrets and the configuration of their mount, in KV version 2. */
public record KvMetadataRoutes(ValueReads reads, ValueWrites writes) {

  private record Config(boolean casRequired, String deleteVersionAfter, long maxVersions) {}

  private record History(
      boolean casRequired,
      Instant createdTime,
      long currentVersion,
      @Nullable Object customMetadata,
      String deleteVersionAfter,
      long maxVersions,
      long oldestVersion,
      Instant updatedTime,
      Map<Long, Version> versions) {}

  private record Version(Instant createdTime, String deletionTime, boolean destroyed) {}

  public void addTo(Routes routes) {
    routes.get(
        "{kv2}/metadata/*", call -> reads.history(path(call)).map(KvMetadataRoutes::history));
    routes.post("{kv2}/metadata/*", call -> configure(call, false));
    routes.add("PATCH", "{kv2}/metadata/*", call -> configure(call, true));
    routes.get("{kv2}/config", call -> reads.defaults(call.mount()).map(KvMetadataRoutes::config));
    routes.post(
        "{kv2}/config",
        call ->
            VaultResponse.noContent(
                writes.configureDefaults(
                    call.mount(), Fields.read(call, KvMetadataRoutes::settings))));
  }

  private Operation<Response> configure(Call call, boolean isPatch) {
    ValueMetadata.Update update =
        Fields.read(
            call,
            fields ->
                new ValueMetadata.Update(
                    isPatch, settings(fields), fields.stringMap("custom_metadata")));
    return VaultResponse.noContent(writes.configure(path(call), update));
  }

  private static ValueSettings.Update settings(Fields fields) {
    return new ValueSettings.Update(
        fields.number("max_versions"),
        fields.flag("cas_required"),
        fields.millis("delete_version_after"));
  }

  private static Response config(ValueSettings settings) {
    return VaultResponse.data(
        new Config(
            settings.casRequired(), duration(settings.deleteAfter()), settings.maxVersions()));
  }

  private static Response history(ValueHistory history) {
    Map<Long, Version> versions = new TreeMap<>();
    for (ValueVersion version : history.versions()) {
      versions.put(
          version.number(),
          new Version(
              Instant.ofEpochMilli(version.storedAt()),
              KvRoutes.deletionTime(version),
              version.destroyed()));
    }
    ValueMetadata metadata = history.metadata();
    long evicted = history.newestNumber() - versions.size();
    return VaultResponse.data(
        new History(
            metadata.settings().casRequired(),
            Instant.ofEpochMilli(metadata.createdAt()),
            history.newestNumber(),
            KvRoutes.custom(metadata),
            duration(metadata.settings().deleteAfter()),
            metadata.settings().maxVersions(),
            evicted == 0 ? 0 : evicted + 1,
            Instant.ofEpochMilli(
                Math.max(
                    metadata.updatedAt(), history.newest().map(ValueVersion::storedAt).orElse(0L))),
            versions));
  }

  /** Formats a duration as Vault does, such as {@code 1h30m0s}. */
  private static String duration(long millis) {
    Duration duration = Duration.ofMillis(millis);
    return (duration.toHours() > 0 ? duration.toHours() + "h" : "")
        + (duration.toMinutes() > 0 ? duration.toMinutesPart() + "m" : "")
        + BigDecimal.valueOf(millis % 60_000, 3).stripTrailingZeros().toPlainString()
        + "s";
  }
}
