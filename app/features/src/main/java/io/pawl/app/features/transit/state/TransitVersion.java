// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.transit.state;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.KeyBinding;

/**
 * One version of a transit key.
 *
 * @param revision the revision that added it. Unlike a number or an id, it is never used again
 */
public record TransitVersion(TransitName name, long number, long revision, KeyMaterial material) {
  public DekId id() {
    return material.id();
  }

  public BoundEnvelope envelope() {
    return material.boundTo(name);
  }

  /** The key's binding. It omits the cluster id, so clients' ciphertexts survive a restore. */
  public KeyBinding binding() {
    return new KeyBinding("pawl.transit.v1", new ClusterId(0, 0), id(), Purpose.STORAGE);
  }
}
