// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;

/** Builds and reads envelopes that have the documented layout but are not encrypted. */
final class FakeEnvelope {
  private static final int KEY_OFFSET = 2;
  private static final int HEADER_LENGTH = 30;
  private static final int TAG_LENGTH = 16;

  private FakeEnvelope() {}

  /** Envelopes with different {@code salt}s differ, so that a mix-up of versions is detected. */
  static Bytes of(DekId key, long salt, int contentLength) {
    ByteBuffer envelope = ByteBuffer.allocate(HEADER_LENGTH + contentLength + TAG_LENGTH);
    envelope.put((byte) 2).put((byte) 0).putInt((int) key.value()).putLong(salt);
    return Bytes.copyOf(envelope.array());
  }

  static long key(Bytes envelope) {
    return Integer.toUnsignedLong(ByteBuffer.wrap(envelope.toArray()).getInt(KEY_OFFSET));
  }

  static int contentLength(Bytes envelope) {
    return envelope.length() - HEADER_LENGTH - TAG_LENGTH;
  }
}
