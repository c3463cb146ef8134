// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.TextTable;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.dispatch.StateTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The sizes of the application's tables in a backup, in the order of their names.
public record BackupTables(List<Size> tables) {

  /// The size of a table.
  ///
  /// @param bytes of its encoded keys and values, before encryption
  public record Size(String table, long rows, long bytes) {
    private Size plus(Size other) {
      return new Size(table, rows + other.rows, bytes + other.bytes);
    }
  }

  /// Returns the tables of a backup that have rows.
  ///
  /// @throws Fault `TABLE_UNKNOWN` for a row that this release does not recognize. Skipping it
  ///   could hide data
  public static BackupTables of(Backup backup) {
    Tally tally = new Tally();
    backup.forEachRow(tally::add);
    return new BackupTables(tally.sizes());
  }

  public BackupTables startingWith(String prefix) {
    return new BackupTables(tables.stream().filter(it -> it.table().startsWith(prefix)).toList());
  }

  @Override
  public String toString() {
    return tables.isEmpty()
        ? "No table matches."
        : TextTable.format(
            "TABLE, ROWS, BYTES", tables, it -> List.of(it.table(), it.rows(), it.bytes()));
  }

  /// Adds up the sizes while a backup is read.
  static final class Tally {
    private final SortedMap<String, Size> sizes = new TreeMap<>();

    /// Counts a row of the application, and ignores Pawl's own rows.
    void add(Bytes key, Bytes row) {
      if (StateTable.of(key) == StateTable.APPLICATION_ROWS) {
        String table = ApplicationRows.tableOf(key);
        int keyBytes = key.length() - ApplicationRows.prefixOf(table).length();
        int valueBytes = ApplicationRows.valueOf(row).length();
        sizes.merge(table, new Size(table, 1, (long) keyBytes + valueBytes), Size::plus);
      }
    }

    List<Size> sizes() {
      return List.copyOf(sizes.values());
    }
  }
}
