// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.Envelope;
import io.pawl.ports.Envelopes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A fake cipher that produces well-formed envelopes under key 7 and detects tampering. It only
 * masks the plaintext, which is enough to hide it from a substring search.
 */
final class TestEnvelopes implements Envelopes {
  private static final byte[] HEADER = {2, 0, 0, 0, 0, 7};

  volatile boolean canSeal = true;

  @Override
  public boolean canSeal() {
    return canSeal;
  }

  @Override
  public byte[] seal(byte[] text, byte[] context) {
    return ByteBuffer.allocate(Envelope.OVERHEAD + text.length)
        .put(HEADER)
        .put(digest(text, context))
        .position(Envelope.OVERHEAD)
        .put(masked(text))
        .array();
  }

  @Override
  public byte[] open(byte[] envelope, byte[] context) {
    byte[] text = masked(Arrays.copyOfRange(envelope, Envelope.OVERHEAD, envelope.length));
    if (Arrays.equals(seal(text, context), envelope)) {
      return text;
    }
    throw new Fault(Sentinel.INTEGRITY, "");
  }

  private static byte[] digest(byte[] text, byte[] context) {
    return Hashing.sha256().hashBytes(Bytes.concat(text, context)).asBytes();
  }

  private static byte[] masked(byte[] text) {
    byte[] masked = text.clone();
    for (int i = 0; i < masked.length; i++) {
      masked[i] ^= 0x5a;
    }
    return masked;
  }
}
