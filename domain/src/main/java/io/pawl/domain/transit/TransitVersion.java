// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.transit;

import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;

/**
 * One version of a transit key.
 *
 * @param revision the revision that added it. Unlike a number or an id, it is never used again
 */
public record TransitVersion(TransitName name, long number, long revision, KeyMaterial material) {
  public DekId id() {
    return material.id();
  }

  /** Decrypts the secret with its storage key. The caller must zero the result. */
  public byte[] decrypt(Keystore storageKeys) {
    return new Opener(storageKeys)
        .open(material.envelope().toArray(), KeyMaterial.context(name, id()));
  }
}
