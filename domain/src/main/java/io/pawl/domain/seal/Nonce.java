// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/// The 12 bytes that must never repeat under one data encryption key (DEK).
///
/// ```
/// slot u16 | epoch u16 | write_count u64
/// ```
///
/// In the library, constructing a nonce does not allow encrypting with it. A [Sealer], which does
/// the encryption, only takes nonces from a [NonceSequence], and that requires an epoch which the
/// writer registry has granted.
///
/// @param slot identifies the writer. It is a hash of the writer's name
/// @param epoch distinguishes the processes that have used the slot
/// @param counter the `write_count`, which numbers the messages that the process encrypts. It is
///   unsigned, and exists only in memory
public record Nonce(NodeSlot slot, LocalEpoch epoch, long counter) {
  static final int LENGTH = XaesGcm.NONCE_LENGTH;

  static Nonce read(ByteReader in) {
    return new Nonce(
        new NodeSlot(in.u16("slot")), new LocalEpoch(in.u16("epoch")), in.u64("write_count"));
  }

  public Bytes bytes() {
    return new ByteWriter().u16(slot.value()).u16(epoch.value()).u64(counter).toBytes();
  }

  @Override
  public String toString() {
    return "slot %s, epoch %s, count %s".formatted(slot, epoch, Long.toUnsignedString(counter));
  }
}
