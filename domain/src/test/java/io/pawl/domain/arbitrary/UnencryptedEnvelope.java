// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.arbitrary;

import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.seal.Salt;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/// Builds well-formed envelopes without encrypting, for tests that never decrypt them.
public final class UnencryptedEnvelope {
  private static final int TAG_LENGTH = 16;
  private static final Salt SALT = new Salt(0, 0);
  private static final Nonce NONCE = new Nonce(new NodeSlot(0), new LocalEpoch(0), 1);

  private UnencryptedEnvelope() {}

  public static Bytes of(DekId key, Bytes plaintext) {
    Bytes tag = Bytes.copyOf(new byte[TAG_LENGTH]);
    Bytes ciphertext = new ByteWriter().bytes(plaintext).bytes(tag).toBytes();
    return new Envelope(key, SALT, NONCE, ciphertext).bytes();
  }
}
