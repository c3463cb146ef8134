// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.arbitrary;

import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.seal.Salt;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeSlot;

/** Builds well-formed envelopes without encrypting, for tests that never decrypt them. */
public final class PlainEnvelope {
  private static final int TAG_LENGTH = 16;
  private static final Salt SALT = new Salt(0, 0);
  private static final Nonce NONCE = new Nonce(new NodeSlot(0), new LocalEpoch(0), 1);

  private PlainEnvelope() {}

  public static Bytes of(DekId key, Bytes text) {
    Bytes tag = Bytes.copyOf(new byte[TAG_LENGTH]);
    Bytes sealed = new ByteTape().run(text).run(tag).bytes();
    return new Envelope(key, SALT, NONCE, sealed).bytes();
  }
}
