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
 * A summary of a backup that has passed verification.
 *
 * @param values the number of values, including deleted ones
 * @param texts the number of ciphertexts, across all retained versions
 * @param opened whether every ciphertext was also decrypted
 */
public record BackupCheck(
    String file, String cluster, long revision, long values, long texts, int keys, boolean opened) {

  /**
   * Verifies a backup.
   *
   * @param kek the KEK to decrypt every ciphertext with, or null to skip decryption
   * @throws Fault if the backup is corrupt or the KEK does not match
   */
  public static BackupCheck of(Path file, @Nullable Kek kek) {
    ClusterId cluster = SnapshotFile.read(file, (key, row) -> {});
    RowVisitor visitor = new RowVisitor(cluster, kek);
    SnapshotFile.read(file, visitor::row);
    return new BackupCheck(
        file.toString(),
        cluster.toString(),
        visitor.revision,
        visitor.values,
        visitor.ciphertexts,
        visitor.keys,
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

  private static final class RowVisitor {
    private final @Nullable Kek kek;
    private final Keystore keystore;
    private int keys;
    private long revision;
    private long values;
    private long ciphertexts;

    RowVisitor(ClusterId cluster, @Nullable Kek kek) {
      this.kek = kek;
      this.keystore = new Keystore(cluster);
    }

    /** Relies on the row order: the key ring precedes the ciphertexts. */
    void row(Bytes key, Bytes row) {
      Object content = StoredFile.row(key, row).content();
      if (content instanceof KeyRing ring) {
        keys = ring.keys().size();
        if (kek != null) {
          new Keys(kek, keystore).load(ring);
        }
      } else if (content instanceof Long number) {
        revision = number;
      } else if (content instanceof ValueTable.StoredEnvelope ciphertext) {
        ciphertexts++;
        if (kek != null) {
          var unused = ValueCipher.decrypt(keystore, ciphertext.name(), ciphertext.envelope());
        }
      } else if (StoredFile.isValue(key)) {
        values++;
      }
    }
  }
}
