// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;

/**
 * A slice that has encryption keys, and relies on the writer registry to keep their nonces unique.
 * The key ring is one. The registry stores no keys itself, so it asks these slices about them.
 */
public interface KeyOwner {
  /** Whether this slice has a key with this id, even one that may only decrypt. */
  boolean hasKey(State state, DekId id);

  /**
   * Whether writers may register under this key. This slice must have the key, and the registry
   * must know every epoch ever used under it, which is not the case for a key from a backup.
   */
  boolean acceptsWriters(State state, DekId id);

  /** Called when a writer first registers under one of this slice's keys. */
  void writerAdded(CommandTransaction tx, WriterKey writer);
}
