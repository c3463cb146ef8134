// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Decrypts the rows of a backup, one at a time. */
public final class BackupExport {
  private BackupExport() {}

  /** Visits the rows of the selected tables, table by table and in the order of their keys. */
  public static void forEachRow(
      SnapshotFile backup, Kek kek, Predicate<String> isSelected, Consumer<ExportedRow> visitor) {
    try (UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(backup.cluster()))) {
      keys.load(backup.ring());
      Opener opener = new Opener(keys.keystore());
      backup.forEachRow(
          (key, envelope) -> {
            if (ApplicationRows.includes(key) && isSelected.test(ApplicationRows.tableOf(key))) {
              visitor.accept(decrypt(opener, key, envelope));
            }
          });
    }
  }

  private static ExportedRow decrypt(Opener opener, Bytes storedKey, Bytes envelope) {
    String table = ApplicationRows.tableOf(storedKey);
    Bytes key = storedKey.suffix(ApplicationRows.prefixOf(table).length());
    return ExportedRow.of(
        table, key, Bytes.wrap(opener.open(ApplicationRows.bind(storedKey, envelope))));
  }
}
