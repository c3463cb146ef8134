// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableMap;
import io.pawl.app.cli.offline.StreamedRows;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.api.SecretPath;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.ValueOwner;
import io.pawl.secrets.server.state.mount.ValueOwner.StoredVersion;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The values in a backup. Each lookup streams the whole file, so memory use does not depend on its
 * size. Versions that have expired by now count as deleted.
 */
public final class BackupValues {
  private static final ValueOwner VALUES =
      Features.CATALOG.slices().implementing(ValueOwner.class).get(0);

  private final SnapshotFile backup;
  private final Kek kek;
  private final State state;
  private final ImmutableMap<Long, String> mountsById;
  private final long openedAt = System.currentTimeMillis();

  /** Reads the mounts of an authenticated backup of the secret store. */
  public BackupValues(SnapshotFile backup, Kek kek) {
    this.backup = backup;
    this.kek = kek;
    this.state = Features.CATALOG.state(new StreamedRows(backup));
    this.mountsById =
        MountTable.all(state).stream()
            .filter(VALUES::holdsValues)
            .collect(toImmutableMap(Mount::id, Mount::path));
  }

  /** Fails with a suggestion unless a path or prefix starts with one of the backup's KV mounts. */
  public void requireMount(String path) {
    SecretPath parsed = new SecretPath(path);
    if (parsed.mountAmong(mountsById.values()).isEmpty()) {
      throw SecretCliError.NOT_IN_BACKUP.fault(
          "The backup has no KV mount for %s. %s",
          path, parsed.missingMountHint(mountsById.values()));
    }
  }

  /** The path of a version that {@link #forEach} has visited. */
  public String pathOf(StoredVersion version) {
    return mountsById.get(version.mount()) + version.name();
  }

  /** Visits every version of the values with matching paths, ordered by mount, name and number. */
  public void forEach(Predicate<String> paths, Consumer<StoredVersion> visitor) {
    backup.forEachRow(
        (key, row) ->
            VALUES.versionsIn(key, row, openedAt).stream()
                .filter(
                    version ->
                        mountsById.containsKey(version.mount()) && paths.test(pathOf(version)))
                .forEachOrdered(visitor));
  }

  /**
   * Returns the retained versions of a value, by number.
   *
   * @throws Fault if there are none
   */
  public NavigableMap<Long, StoredVersion> history(String path) {
    requireMount(path);
    NavigableMap<Long, StoredVersion> history = new TreeMap<>();
    forEach(path::equals, version -> history.put(version.number(), version));
    if (history.isEmpty()) {
      throw SecretCliError.NOT_IN_BACKUP.fault("The backup has no value %s.", path);
    }
    return history;
  }

  /** Decrypts a version, which must not have been destroyed. */
  public Bytes decrypt(StoredVersion version) {
    BoundEnvelope envelope =
        VALUES
            .envelopeOf(state, version)
            .orElseThrow(
                () ->
                    CoreError.STORED_VALUE_MALFORMED.fault(
                        "The ciphertext of %s is missing.", pathOf(version)));
    try (UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(backup.cluster()))) {
      keys.load(KeyTable.ring(state).orElseThrow());
      return Bytes.wrap(new Opener(keys.keystore()).open(envelope));
    }
  }
}
