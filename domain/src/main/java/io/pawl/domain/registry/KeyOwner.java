// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.domain.writer.WriterKey;

/** A slice with keys outside the key ring, whose nonces the writer registry protects as well. */
public interface KeyOwner {
  boolean hasKey(State state, DekId id);

  /** Whether this slice owns the key, and the registry knows every epoch ever used under it. */
  boolean acceptsWriters(State state, DekId id);

  /** Called when a writer first registers under one of its keys. */
  void writerAdded(CommandTransaction tx, WriterKey writer);
}
