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
   * How many of its envelopes are under a key, which cannot be retired until there are none. A
   * command's outcome depends on this, so it must read a counter instead of scanning.
   */
  long envelopesUnder(State state, DekId key);

  /** The envelope in a row, or empty if the row has none or belongs to another slice. */
  Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row);
}
