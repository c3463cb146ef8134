// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;

/** Changes that several of the secret store's tables make in the same way. */
public final class TableEdits {
  private TableEdits() {}

  /** Writes a row, and updates a counter that holds the total size of such rows and their keys. */
  public static void putCounted(CommandTransaction tx, Bytes key, Bytes row, Bytes counter) {
    tx.add(counter, key.length() + row.length() - sizeOf(tx, key));
    tx.put(key, row);
  }

  public static void removeCounted(CommandTransaction tx, Bytes key, Bytes counter) {
    tx.add(counter, -sizeOf(tx, key));
    tx.remove(key);
  }

  private static int sizeOf(State state, Bytes key) {
    return state.get(key).map(row -> key.length() + row.length()).orElse(0);
  }

  /**
   * Removes every committed row with a key prefix. Only a restore may use this method, because its
   * scan misses the writes of the current log entry.
   */
  public static void removeCommitted(CommandTransaction tx, Bytes prefix) {
    tx.all(prefix, (rest, row) -> prefix.concat(rest)).forEach(tx::remove);
  }
}
