// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/** A slice whose rows hold envelopes under storage keys. */
public interface EnvelopeOwner {
  /**
   * How many of its envelopes are under a key, which cannot be retired until there are none. This
   * decides a command, so it must read a counter instead of scanning.
   */
  long envelopesUnder(State state, DekId key);

  /** The envelope in a row, if that is one of its own rows and holds one. */
  Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row);
}
