// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.Registration;

/**
 * Encodes the fields that the commands of the registry share. Members write version 2 and read both
 * versions. Fields in brackets exist only in version 2.
 *
 * <pre>
 * 03 register   version u8 | writer
 * 04 bootstrap  version u8 | [created_at_ms u64] | dek_id u32 | len u32 | wrapped     for storage
 *                 | dek_id u32 | len u32 | wrapped                                    for raft
 *                 | count u32 | writers
 * 05 rotate     version u8 | [created_at_ms u64] | kind u8 (1, 4, 5) | dek_id u32 | purpose u8
 *                 | len u32 | wrapped | writer
 *    rewrap     version u8 = 2 | created_at_ms u64 | kind u8 = 2
 *                 | count u32 | each: dek_id u32 | len u32 | wrapped
 *    writer     dek_id u32 | node_id u64 | epoch u16 | [incarnation 16]
 * 13 retire     version u8 = 2 | dek_id u32
 * 14 schedule   version u8 = 2 | period_ms u64
 * 15 automatic  version u8 = 2 | dek_id u32 of the key to replace | rotate, with its opcode
 * 17 initialize cluster_version u16, at least 2 | bootstrap, without its opcode
 * </pre>
 */
final class RegistryCodec {
  private RegistryCodec() {}

  /** Writes the format version and the time, and returns the version that it chose. */
  static int writeHeader(ByteWriter out, CreatedAt createdAt) {
    if (createdAt instanceof CreatedAt.Recorded recorded) {
      out.u8(2).u64(recorded.unixMillis());
      return 2;
    }
    out.u8(1);
    return 1;
  }

  static CreatedAt readCreatedAt(ByteReader in, int version) {
    return version == 1 ? CreatedAt.UNRECORDED : new CreatedAt.Recorded(in.u64("created_at_ms"));
  }

  static void write(ByteWriter out, WrappedKey key) {
    out.u32(key.id().value()).blob(key.wrapped().bytes());
  }

  static WrappedKey readKey(ByteReader in) {
    return new WrappedKey(readDekId(in), new WrappedDek(in.blob("wrapped")));
  }

  static DekId readDekId(ByteReader in) {
    long dek = in.u32("dek_id");
    in.require(!DekId.isReserved(dek), CoreError.KEY_ID_RESERVED, "The command uses key id 0.");
    return new DekId(dek);
  }

  static int version(Registration writer) {
    return writer.incarnation() instanceof Incarnation.Present ? 2 : 1;
  }

  static void write(ByteWriter out, Registration writer, int version) {
    checkArgument(
        version(writer) == version, "%s cannot be encoded in version %s.", writer, version);
    out.u32(writer.dek().value()).u64(writer.node().bits()).u16(writer.epoch().value());
    if (writer.incarnation() instanceof Incarnation.Present incarnation) {
      out.u64(incarnation.high()).u64(incarnation.low());
    }
  }

  static Registration readWriter(ByteReader in, int version) {
    DekId dek = readDekId(in);
    long node = in.u64("node_id");
    in.require(
        !NodeId.isReserved(node), CoreError.NODE_ID_RESERVED, "The registration uses node id 0.");
    return new Registration(
        dek,
        new NodeId(node),
        new LocalEpoch(in.u16("epoch")),
        version == 1
            ? Incarnation.ABSENT
            : new Incarnation.Present(in.u64("incarnation"), in.u64("incarnation")));
  }
}
