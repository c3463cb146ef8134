// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.replica.SnapshotFile;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.values.ValueCipher;
import io.pawl.domain.ValueTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.transit.TransitVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Kek;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A summary of a backup that is authentic, and whose every ciphertext decrypts.
 *
 * @param values the number of values, including deleted ones
 * @param ciphertexts the number of ciphertexts, across all retained versions of values and transit
 *     keys
 */
public record BackupCheck(
    String file, String cluster, long revision, long values, long ciphertexts, int keys) {

  /**
   * Verifies a backup.
   *
   * @throws Fault if the backup is corrupt, has been modified, or needs another KEK
   */
  public static BackupCheck of(Path file, Kek kek) {
    SnapshotFile backup = SnapshotFile.verify(file, kek::unwrap);
    try (Keys keys = new Keys(kek, new Keystore(backup.cluster()))) {
      RowVisitor visitor = new RowVisitor(keys);
      backup.forEachRow(visitor::row);
      return new BackupCheck(
          file.toString(),
          backup.cluster().toString(),
          visitor.revision,
          visitor.values,
          visitor.ciphertexts,
          visitor.keyCount);
    }
  }

  @Override
  public String toString() {
    return """
    %s: revision %s of cluster %s, %s values, %s ciphertexts, %s keys. \
    The backup is authentic, and all ciphertexts were decrypted successfully.\
    """
        .formatted(file, revision, cluster, values, ciphertexts, keys);
  }

  private static final class RowVisitor {
    private final Keys keys;
    private int keyCount;
    private long revision;
    private long values;
    private long ciphertexts;

    RowVisitor(Keys keys) {
      this.keys = keys;
    }

    /** Relies on the row order: the key ring precedes the ciphertexts. */
    void row(Bytes key, Bytes row) {
      Object content = StoredFile.row(key, row).content();
      if (content instanceof KeyRing ring) {
        keyCount = ring.keys().size();
        keys.load(ring);
      } else if (content instanceof Long number) {
        revision = number;
      } else if (content instanceof ValueTable.StoredEnvelope ciphertext) {
        ciphertexts++;
        var unused = ValueCipher.decrypt(keys.keystore(), ciphertext.name(), ciphertext.envelope());
      } else if (content instanceof TransitVersion version) {
        ciphertexts++;
        Arrays.fill(version.decrypt(keys.keystore()), (byte) 0);
      } else if (StoredFile.isValue(key)) {
        values++;
      }
    }
  }
}
