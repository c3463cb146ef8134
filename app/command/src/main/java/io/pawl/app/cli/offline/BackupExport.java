// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.wire.Bytes;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Reads the application's rows in a backup, one at a time.
public final class BackupExport {
  private BackupExport() {}

  /// Visits the rows of the selected tables, table by table and in the order of their keys.
  public static void forEachRow(
      Backup backup, Predicate<String> isSelected, Consumer<ExportedRow> visitor) {
    backup.forEachRow((key, row) -> {
      if (ApplicationRows.includes(key) && isSelected.test(ApplicationRows.tableOf(key))) {
        visitor.accept(export(key, row));
      }
    });
  }

  private static ExportedRow export(Bytes storedKey, Bytes row) {
    String table = ApplicationRows.tableOf(storedKey);
    Bytes key = storedKey.suffix(ApplicationRows.prefixOf(table).length());
    return ExportedRow.of(table, key, ApplicationRows.valueOf(row));
  }
}
