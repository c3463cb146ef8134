// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/// Encodes the fields that the commands of [KeyChange] and [KekChange] share. The table has the
/// whole layout of each command, starting with its opcode in hex. A `writer` is a [Registration].
///
/// ```
/// 04 bootstrap  version u8 = 2 | created_at_ms u64 | dek_id u32 | len u32 | wrapped   for storage
///                 | dek_id u32 | len u32 | wrapped                                    for raft
///                 | count u32 | writers | kek_id u32 | cluster_version u16
/// 05 rotate     version u8 = 2 | created_at_ms u64 | kind u8 = 1 | dek_id u32 | purpose u8
///                 | len u32 | wrapped | writer, only for a raft key | kek_id u32
/// 13 retire     version u8 = 2 | dek_id u32
/// 14 schedule   version u8 = 2 | period_ms u64
/// 15 automatic  version u8 = 2 | dek_id u32 of the key to replace | rotate, with its opcode
/// 23 replace    version u8 = 2 | kek_id u32 of the old KEK | kek_id u32
///                 | count u32 | each: dek_id u32 | len u32 | wrapped
/// 24 release    version u8 = 2 | kek_id u32
/// ```
final class KeyChangeCodec {
  private KeyChangeCodec() {}

  /// Writes the start of a bootstrap or a rotation, which are the commands that add keys.
  static ByteWriter writeHeader(ByteWriter out, Opcode opcode, CreatedAt createdAt) {
    return CommandHeader.write(out, opcode).u64(createdAt.unixMillis());
  }

  static CreatedAt readHeader(ByteReader in) {
    return new CreatedAt(CommandHeader.requireCurrentFormat(in).u64("created_at_ms"));
  }

  static void writeKey(ByteWriter out, WrappedKey key) {
    out.u32(key.id().value()).blob(key.wrapped().bytes());
  }

  static WrappedKey readKey(ByteReader in) {
    return new WrappedKey(DekId.read(in), new WrappedDek(in.blob("wrapped")));
  }
}
