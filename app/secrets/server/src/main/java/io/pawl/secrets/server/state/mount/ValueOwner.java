// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;

/** The slice that stores values. Offline tools read them through this, without knowing its rows. */
public interface ValueOwner {
  /**
   * The metadata of one version of a value.
   *
   * @param storedAt in Unix milliseconds
   * @param deleted also true if it has expired or was destroyed
   */
  record StoredVersion(
      long mount,
      String name,
      long number,
      long revision,
      long storedAt,
      boolean deleted,
      boolean destroyed,
      int length,
      String type) {}

  /** Whether clients can store values in a mount. */
  boolean holdsValues(Mount mount);

  /** The versions that a row describes, oldest first. Empty for a row of any other table. */
  List<StoredVersion> versionsIn(Bytes key, Bytes row, long now);

  /** The ciphertext of a version, or empty if it was destroyed. */
  Optional<BoundEnvelope> envelopeOf(State state, StoredVersion version);
}
