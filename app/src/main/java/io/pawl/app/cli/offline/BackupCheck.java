// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.replica.SnapshotFile;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.values.ValueCipher;
import io.pawl.domain.ValueTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Kek;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What is in a backup, after every byte of it was checked.
 *
 * @param values how many values it has, deleted ones included
 * @param texts how many versions have their text
 * @param opened whether all texts were opened, too
 */
public record BackupCheck(
    String file, String cluster, long revision, long values, long texts, int keys, boolean opened) {

  /**
   * Checks a backup.
   *
   * @param kek opens every text; null to check without it
   * @throws Fault what is wrong with the backup or the KEK
   */
  public static BackupCheck of(Path file, @Nullable Kek kek) {
    ClusterId cluster = SnapshotFile.read(file, (key, row) -> {});
    Reading reading = new Reading(cluster, kek);
    SnapshotFile.read(file, reading::row);
    return new BackupCheck(
        file.toString(),
        cluster.toString(),
        reading.revision,
        reading.values,
        reading.texts,
        reading.keys,
        kek != null);
  }

  @Override
  public String toString() {
    return "%s: revision %s of cluster %s, %s values, %s ciphertexts, %s keys. %s"
        .formatted(
            file,
            revision,
            cluster,
            values,
            texts,
            keys,
            opened
                ? "All ciphertexts were decrypted successfully."
                : "Pass --kek-file to also check that they can be decrypted.");
  }

  private static final class Reading {
    private final @Nullable Kek kek;
    private final Keystore keystore;
    private int keys;
    private long revision;
    private long values;
    private long texts;

    Reading(ClusterId cluster, @Nullable Kek kek) {
      this.kek = kek;
      this.keystore = new Keystore(cluster);
    }

    /** The rows are in order: the keys come before the texts. */
    void row(Bytes key, Bytes row) {
      Object content = StoredFile.row(key, row).content();
      if (content instanceof KeyRing ring) {
        keys = ring.keys().size();
        if (kek != null) {
          new Keys(kek, keystore).load(ring);
        }
      } else if (content instanceof Long number) {
        revision = number;
      } else if (content instanceof ValueTable.StoredEnvelope text) {
        texts++;
        if (kek != null) {
          var unused = ValueCipher.decrypt(keystore, text.name(), text.envelope());
        }
      } else if (StoredFile.isValue(key)) {
        values++;
      }
    }
  }
}
