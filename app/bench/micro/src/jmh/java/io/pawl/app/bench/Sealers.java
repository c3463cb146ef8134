// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;

/// Creates sealers without a cluster.
final class Sealers {
  private Sealers() {}

  /// Nothing else has the sealer's key, so its nonces are unique without a registry.
  static Sealer withRandomKey(DekId id) {
    Entropy entropy = new SystemEntropy();
    ClusterId cluster = new ClusterId(1, 2);
    Keystore keys = new Keystore(cluster);
    keys.add(new KeyBinding(cluster, id, Purpose.STORAGE), SecretBytes.filledBy(entropy::fill));
    Registration registration =
        new Registration(id, new NodeId(1), new LocalEpoch(1), entropy.incarnation());
    return new Sealer(keys, new Receipts(cluster).redeem(registration, /* revision= */ 1), entropy);
  }
}
