// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.core.internal.replica.database.Codec;
import io.pawl.core.internal.replica.database.Database;
import io.pawl.core.internal.replica.database.Table;
import io.pawl.domain.commit.SealedRows;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An application on the core, with one table. */
public final class Ledger {
  public static final Table<String, String> ENTRIES = Table.of("entry", Codec.UTF_8, Codec.UTF_8);

  private Ledger() {}

  public static CompletableFuture<Void> put(Database database, String key, String value) {
    return database.run(tx -> tx.put(ENTRIES, key, value));
  }

  public static CompletableFuture<Optional<String>> get(Database database, String key) {
    return database.transact(tx -> tx.get(ENTRIES, key));
  }

  /** The key under which the state machine stores an entry. */
  public static Bytes storedKey(String key) {
    return SealedRows.prefixOf(ENTRIES.name()).concat(Bytes.utf8(key));
  }
}
