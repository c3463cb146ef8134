// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogMac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/// The cluster's only key. Writers encrypt under it, and members authenticate their log and their
/// snapshots with HMAC-SHA-256, under a subkey that [MacEnvelope] derives from it.
public final class ClusterKey implements LogMac {
  /// The id of this key. A registration names a key, because the library has many.
  public static final DekId ID = new DekId(1);

  private final SecretKey aes;

  /// Holds the same key as `aes`, in the form that [MacEnvelope] needs.
  private final Keystore keystore;

  ClusterKey(ClusterId cluster, byte[] material) {
    aes = new SecretKeySpec(material, "AES");
    keystore = new Keystore(cluster);
    try (SecretBytes secret = SecretBytes.copyOf(material, SecretAccess.granted())) {
      keystore.add(new KeyBinding(cluster, ID, Purpose.RAFT), secret);
    }
  }

  /// The key for a [Writer], which must register with this cluster and no other.
  public SecretKey aes() {
    return aes;
  }

  @Override
  public byte[] authenticate(byte[] content, byte[] context) {
    return MacEnvelope.of(keystore, ID, Bytes.copyOf(content), context).bytes().toArray();
  }

  @Override
  public byte[] verify(byte[] envelope, byte[] context) {
    MacEnvelope stored = MacEnvelope.decode(Bytes.copyOf(envelope)).orElseThrow();
    stored.verify(keystore, context);
    return stored.content().toArray();
  }
}
