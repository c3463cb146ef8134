// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.wire.Bytes;

/** Adds the writes to a {@link TypedView}. Thread-safe. */
final class TypedTransaction extends TypedView implements Transaction {
  TypedTransaction(Run run) {
    super(run);
  }

  @Override
  public synchronized <K, V> void put(Table<K, V> table, K key, V value) {
    Bytes storedKey = table.encodeKey(key);
    Bytes plaintext = table.encodeValue(value);
    // Check that the new row decodes, so that an unreadable row never replaces a readable one.
    run.put(storedKey, plaintext, () -> table.decode(storedKey, plaintext));
  }

  @Override
  public synchronized <K, V> boolean remove(Table<K, V> table, K key) {
    return table.encodeKeyIfValid(key).map(run::remove).orElse(false);
  }
}
