// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.migrate;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.migrate.Finding.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies a KV mount to the same path in Pawl, one secret at a time.
 *
 * @param mount the mount's path, with a trailing slash
 */
public record MountImport(Pass pass, String mount) {
  static final Set<String> KV_TYPES = Set.of("kv", "generic");

  private static final Map<String, Object> DEFAULT_CONFIG =
      Map.of("max_versions", 0L, "cas_required", false, "delete_version_after", "0s");

  public void run() {
    pass.attempt(mount, this::copyMount);
  }

  private void copyMount() {
    Data original = findMount(pass.vault()).orElse(Data.EMPTY);
    String version = kvVersion(original);
    if (version.isEmpty()) {
      pass.report(Status.FAILED, mount, "Vault has no KV engine at this path.");
      return;
    }
    Status status = Pass.compare(findMount(pass.pawl()).map(MountImport::kvVersion), version);
    if (status == Status.DIFFERENT) {
      pass.report(
          Status.FAILED, mount, "In Pawl, it is not KV version %s. Disable it.".formatted(version));
      return;
    }
    Map<String, ?> request =
        Map.of(
            "type", "kv",
            "options", Map.of("version", version),
            "description", original.string("description"));
    pass.reconcile(mount, status, () -> pass.pawl().write("sys/mounts/" + mount, request));
    Map<?, ?> tuning = Maps.filterValues(original.object("config").fields(), MountImport::isSet);
    if (!tuning.isEmpty()) {
      pass.report(
          Status.SKIPPED, mount, "Its tuning is not copied: %s.".formatted(tuning.keySet()));
    }
    boolean isVersioned = version.equals("2");
    if (isVersioned) {
      copyConfig();
    }
    copyDirectory("", isVersioned);
  }

  private static boolean isSet(@Nullable Object value) {
    return value != null && !Set.of(0L, false, "").contains(value);
  }

  private Optional<Data> findMount(VaultApiClient server) {
    return server
        .read("sys/mounts")
        .map(all -> all.object(mount))
        .filter(it -> !it.equals(Data.EMPTY));
  }

  /** Returns "1" or "2", or an empty string for another secrets engine. */
  private static String kvVersion(Data mount) {
    if (!KV_TYPES.contains(mount.string("type"))) {
      return "";
    }
    return mount.object("options").string("version").equals("2") ? "2" : "1";
  }

  private void copyConfig() {
    String path = mount + "config";
    Map<String, ?> original = config(pass.vault().read(path).orElse(Data.EMPTY));
    Optional<Map<String, ?>> copy = pass.pawl().read(path).map(MountImport::config);
    Status status = Pass.compare(copy, original);
    // Treat an empty mount's default settings as missing, because replacing them is harmless.
    if (status == Status.DIFFERENT
        && copy.orElseThrow().equals(DEFAULT_CONFIG)
        && pass.pawl().list(mount + "metadata/").isEmpty()) {
      status = Status.MISSING;
    }
    pass.reconcile(path, status, () -> pass.pawl().write(path, original));
  }

  private static Map<String, ?> config(Data data) {
    return Maps.<String, Object, Object>transformEntries(
        DEFAULT_CONFIG,
        (name, unset) -> Optional.<Object>ofNullable(data.fields().get(name)).orElse(unset));
  }

  private static Map<String, ?> settings(Data metadata) {
    return ImmutableMap.<String, Object>builder()
        .putAll(config(metadata))
        .put("custom_metadata", metadata.object("custom_metadata").fields())
        .buildOrThrow();
  }

  private void copyDirectory(String directory, boolean isVersioned) {
    String listing = mount + (isVersioned ? "metadata/" : "") + directory;
    Set<String> entries = new TreeSet<>(pass.vault().list(listing));
    for (String entry : entries) {
      String name = directory + entry;
      pass.attempt(
          mount + name,
          () -> {
            if (entry.endsWith("/")) {
              copyDirectory(name, isVersioned);
            } else if (isVersioned) {
              copyVersioned(name);
            } else {
              copyUnversioned(mount + name);
            }
          });
    }
    for (String extra : Sets.difference(new TreeSet<>(pass.pawl().list(listing)), entries)) {
      pass.report(Status.EXTRA, mount + directory + extra, "It exists only in Pawl.");
    }
  }

  private void copyUnversioned(String path) {
    Data original = pass.readListed(path);
    pass.reconcile(
        path,
        Pass.compare(pass.pawl().read(path), original),
        () -> pass.pawl().write(path, original.fields()));
  }

  private void copyVersioned(String name) {
    String metadataPath = mount + "metadata/" + name;
    String dataPath = mount + "data/" + name;
    Data metadata = pass.readListed(metadataPath);
    History original = History.read(pass.vault(), dataPath, metadata);
    Optional<Data> copiedMetadata = pass.pawl().read(metadataPath);
    History copy = History.read(pass.pawl(), dataPath, copiedMetadata.orElse(Data.EMPTY));

    Map<String, ?> settings = settings(metadata);
    Status ofSettings = Pass.compare(copiedMetadata.map(MountImport::settings), settings);
    Status ofVersions = copy.compareWith(original);
    pass.reconcile(
        mount + name,
        Comparators.max(ofSettings, ofVersions),
        () -> {
          boolean isReplaced = ofVersions == Status.DIFFERENT;
          if (isReplaced) {
            pass.pawl().delete(metadataPath);
          }
          // Write the settings first, because they decide how many versions are retained.
          pass.pawl().write(metadataPath, settings);
          appendVersions(name, original, isReplaced ? History.EMPTY : copy);
        });
    reportLosses(mount + name, metadata, original, copy);
  }

  /** Appends the missing versions, using check-and-set to detect a concurrent writer. */
  private void appendVersions(String name, History original, History copy) {
    if (copy.endsInPlaceholder(original)) {
      destroy(name, copy.current());
    }
    for (long version = copy.current() + 1; version <= original.current(); version++) {
      Data data = original.readable().getOrDefault(version, History.PLACEHOLDER);
      pass.pawl()
          .write(
              mount + "data/" + name,
              Map.of("data", data.fields(), "options", Map.of("cas", version - 1)));
      if (!original.readable().containsKey(version)) {
        destroy(name, version);
      }
    }
  }

  private void destroy(String name, long version) {
    pass.pawl().write(mount + "destroy/" + name, Map.of("versions", List.of(version)));
  }

  private void reportLosses(String path, Data metadata, History original, History copy) {
    if (!original.deleted().isEmpty()) {
      pass.report(
          Status.SKIPPED,
          path,
          "Versions %s are deleted in Vault, so they cannot be read."
              .formatted(original.deleted()));
    }
    if (copy.oldest() > original.oldest()) {
      pass.report(
          Status.SKIPPED,
          path,
          "Versions before %s exceed max_versions in Pawl.".formatted(copy.oldest()));
    }
    Data versions = metadata.object("versions");
    if (original.readable().keySet().stream()
        .anyMatch(
            version -> !versions.object(version.toString()).string("deletion_time").isEmpty())) {
      pass.report(Status.SKIPPED, path, "Deletion times restart when a version is copied.");
    }
  }
}
