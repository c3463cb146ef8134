// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.TextTable;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.commit.SealedRows;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds up the tables of an application's backup, as it visits the rows. */
public final class BackupTables {
  private final SortedMap<String, Size> tables = new TreeMap<>();

  /**
   * The size of a table.
   *
   * @param bytes of its encoded keys and values, before encryption
   */
  public record Size(String table, long rows, long bytes) {
    private Size plus(Size other) {
      return new Size(table, rows + other.rows, bytes + other.bytes);
    }
  }

  /** Returns the tables of a backup, or empty if it has no rows of an application. */
  public static Optional<List<Size>> of(SnapshotFile backup) {
    BackupTables visitor = new BackupTables();
    backup.forEachRow(visitor::add);
    return visitor.ofApplication();
  }

  public static String format(List<Size> tables) {
    return tables.isEmpty()
        ? "No table matches."
        : TextTable.format(
            "TABLE, ROWS, BYTES", tables, it -> List.of(it.table(), it.rows(), it.bytes()));
  }

  void add(Bytes key, Bytes row) {
    if (SealedRows.includes(key)) {
      String table = SealedRows.tableOf(key);
      int keyBytes = key.length() - SealedRows.prefixOf(table).length();
      int valueBytes = row.length() - Envelope.OVERHEAD;
      tables.merge(table, new Size(table, 1, (long) keyBytes + valueBytes), Size::plus);
    }
  }

  /** A backup without any data is the same for an application and for the secret store. */
  Optional<List<Size>> ofApplication() {
    return tables.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(tables.values()));
  }
}
