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

/// Adds up the tables of a backup, as it visits the rows.
public final class BackupTables {
  private final SortedMap<String, Size> tables = new TreeMap<>();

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
  /// @throws Fault `TABLE_UNKNOWN`, because skipping a row could hide data
  public static List<Size> of(Backup backup) {
    BackupTables visitor = new BackupTables();
    backup.forEachRow(visitor::add);
    return visitor.sizes();
  }

  public static String format(List<Size> tables) {
    return tables.isEmpty()
        ? "No table matches."
        : TextTable.format(
            "TABLE, ROWS, BYTES", tables, it -> List.of(it.table(), it.rows(), it.bytes()));
  }

  void add(Bytes key, Bytes row) {
    if (StateTable.of(key) == StateTable.APPLICATION_ROWS) {
      String table = ApplicationRows.tableOf(key);
      int keyBytes = key.length() - ApplicationRows.prefixOf(table).length();
      int valueBytes = ApplicationRows.valueOf(row).length();
      tables.merge(table, new Size(table, 1, (long) keyBytes + valueBytes), Size::plus);
    }
  }

  List<Size> sizes() {
    return List.copyOf(tables.values());
  }
}
