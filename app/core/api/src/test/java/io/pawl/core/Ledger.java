// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// An application on Pawl, with one table.
public final class Ledger {
  public static final Table<String, String> ENTRIES = Table.of("entry", Codec.UTF_8, Codec.UTF_8);

  private Ledger() {}

  public static CompletableFuture<Void> put(Database database, String key, String value) {
    return database.async().run(tx -> tx.put(ENTRIES, key, value));
  }

  public static CompletableFuture<Optional<String>> get(Database database, String key) {
    return database.async().transact(tx -> tx.get(ENTRIES, key));
  }
}
