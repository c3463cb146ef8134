// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/** Converts the backups that applications took on earlier releases. */
final class ApplicationBackups implements Slice {
  /**
   * Pawl 3.0 counted the envelopes for each table and storage key. The key of each such row ends
   * with the id of the storage key.
   */
  private static final Bytes COUNTS_BY_TABLE = Bytes.utf8("!sealed-count:");

  @Override
  public void declare(Schema schema) {
    schema.tables(TableSpec.Content.DERIVED, List.of(TableSpec.ofNumbers(COUNTS_BY_TABLE)));
  }

  /** Merges those counts into one for each storage key. The application's rows are unchanged. */
  @Override
  public void convertBackup(CommandTransaction tx) {
    for (Bytes key :
        tx.all(COUNTS_BY_TABLE, (rest, row) -> COUNTS_BY_TABLE.concat(rest)).toList()) {
      DekId storageKey = Rows.parse(key.suffix(key.length() - Integer.BYTES), DekId::read);
      SealedRows.COUNTS.add(tx, storageKey, tx.counter(key));
      tx.remove(key);
    }
  }
}
