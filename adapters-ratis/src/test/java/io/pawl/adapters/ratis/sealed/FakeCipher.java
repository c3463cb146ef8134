// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.Envelope;
import io.pawl.ports.EnvelopeCipher;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A fake cipher that produces well-formed envelopes under key 7 and detects tampering. It only
 * masks the plaintext, which is enough to hide it from a substring search.
 */
final class FakeCipher implements EnvelopeCipher {
  private static final byte[] HEADER = {2, 0, 0, 0, 0, 7};

  volatile boolean canSeal = true;

  @Override
  public boolean canSeal() {
    return canSeal;
  }

  @Override
  public byte[] seal(byte[] plaintext, byte[] context) {
    return ByteBuffer.allocate(Envelope.OVERHEAD + plaintext.length)
        .put(HEADER)
        .put(digest(plaintext, context))
        .position(Envelope.OVERHEAD)
        .put(masked(plaintext))
        .array();
  }

  @Override
  public byte[] open(byte[] envelope, byte[] context) {
    byte[] plaintext = masked(Arrays.copyOfRange(envelope, Envelope.OVERHEAD, envelope.length));
    if (Arrays.equals(seal(plaintext, context), envelope)) {
      return plaintext;
    }
    throw new Fault(Sentinel.INTEGRITY, "");
  }

  private static byte[] digest(byte[] plaintext, byte[] context) {
    return Hashing.sha256().hashBytes(Bytes.concat(plaintext, context)).asBytes();
  }

  private static byte[] masked(byte[] plaintext) {
    byte[] masked = plaintext.clone();
    for (int i = 0; i < masked.length; i++) {
      masked[i] ^= 0x5a;
    }
    return masked;
  }
}
