// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.wire.Bytes;
import java.security.SecureRandom;
import java.util.Arrays;

/// Creates registrations, nonce sequences and keys for tests.
public final class SealFixtures {
  public static final ClusterId CLUSTER = new ClusterId(1, 2);
  public static final DekId DEK = new DekId(7);
  static final Incarnation INCARNATION = new Incarnation(3, 4);
  static final NodeId NODE = new NodeId(0xabcd);

  static final RandomSource RANDOM = new SecureRandom()::nextBytes;

  private SealFixtures() {}

  static Registration registration(int epoch) {
    return new Registration(DEK, NODE, new LocalEpoch(epoch), INCARNATION);
  }

  /// Returns a new nonce sequence for epoch 7.
  static NonceSequence sequence() {
    return new Receipts(CLUSTER).redeem(registration(7), 1);
  }

  /// Returns a sequence that starts at an arbitrary nonce, which production code cannot do.
  static NonceSequence sequenceAt(ClusterId cluster, DekId dek, Nonce first) {
    Registration registration =
        new Registration(
            dek, new NodeId(1L << 16 | first.slot().value()), first.epoch(), INCARNATION);
    return new NonceSequence(cluster, registration, first.counter());
  }

  public static Keystore keystore(ClusterId cluster, DekId dek, SecretBytes key) {
    Keystore keys = new Keystore(cluster);
    keys.add(new KeyBinding(cluster, dek, Purpose.STORAGE), key);
    return keys;
  }

  /// Encrypts with an arbitrary salt and nonce, which production code cannot do.
  public static byte[] sealWith(
      Keystore keys, DekId dek, Bytes salt, Bytes nonce, byte[] plaintext, byte[] context) {
    return Sealer.encrypt(
        keys.get(dek), Salt.fromPrefix(salt.toArray()), nonce.toArray(), plaintext, context);
  }

  static SecretBytes secret(int fill) {
    byte[] bytes = new byte[SecretBytes.LENGTH];
    Arrays.fill(bytes, (byte) fill);
    return SecretBytes.copyOf(bytes, SecretAccess.granted());
  }

  static Envelope decode(byte[] envelope) {
    return Envelope.decode(Bytes.copyOf(envelope)).orElseThrow();
  }
}
