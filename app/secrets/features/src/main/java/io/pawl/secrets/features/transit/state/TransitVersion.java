// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.secrets.server.state.restore.ClientKeyOwner;

/**
 * One version of a transit key.
 *
 * @param revision the revision that added it. Unlike a number or an id, it is never used again. 0
 *     if the version was merged from a backup
 */
public record TransitVersion(TransitName name, long number, long revision, KeyMaterial material) {
  public DekId id() {
    return material.id();
  }

  ClientKeyOwner.KeyVersion identity() {
    return new ClientKeyOwner.KeyVersion(
        name.mount(), name.value(), number, id(), material.createdAt());
  }

  /** This version with a revision that precedes every restore, so that it accepts no writers. */
  TransitVersion decryptOnly() {
    return new TransitVersion(name, number, 0, material);
  }

  public BoundEnvelope envelope() {
    return material.boundTo(name);
  }

  /** The key's binding. It omits the cluster id, so clients' ciphertexts survive a restore. */
  public KeyBinding binding() {
    return new KeyBinding("pawl.transit.v1", new ClusterId(0, 0), id(), Purpose.STORAGE);
  }
}
