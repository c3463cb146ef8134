// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;

/// Translates the bytes of the design that Pawl started from, which are format version 1, into
/// Pawl's own. No member reads or writes that format. The translation lets the design's golden
/// vectors check Pawl's decoders and its registry. See `docs/design/original-design.md`.
///
/// Version 1 has neither incarnations nor creation times, so both become zero. All processes then
/// have the same incarnation, which is why that design cannot tell a clone from a retry.
///
/// The design's bootstrap and rotation name no KEK and no cluster version, so they get fixed ones.
/// Its rotation of a storage key registers a writer, which is dropped.
///
/// ```
/// 03 register   version u8 = 1 | writer
/// 04 bootstrap  version u8 = 1 | storage key | raft key | count u32 | writers
/// 05 rotate     version u8 = 1 | kind u8 | dek_id u32 | purpose u8 | len u32 | wrapped | writer
///    key        dek_id u32 | len u32 | wrapped
///    writer     dek_id u32 | node_id u64 | epoch u16
///    row        node_id u64 | first_seen u16 | last_seen u16
/// ```
public final class OriginalFormat {
  public static final Incarnation NO_INCARNATION = new Incarnation(0, 0);
  public static final CreatedAt NO_TIME = new CreatedAt(0);
  public static final KekId NO_KEK = new KekId(0);

  private static final int REGISTER = 0x03;
  private static final int BOOTSTRAP = 0x04;
  private static final int ROTATE = 0x05;
  private static final int WRITER_LENGTH = 14;
  private static final int ROW_LENGTH = 12;

  private OriginalFormat() {}

  /// Translates a command. Pawl cannot decode a rotation of kind 4 or 5 even so: those turn
  /// encryption on, which in Pawl is never off.
  public static Decoded<Bytes> translateCommand(Bytes command) {
    return Decoded.parse(command, CoreError.ENTRY_MALFORMED, OriginalFormat::translate);
  }

  /// Translates a row of the writer registry.
  public static Decoded<Bytes> translateRow(Bytes row) {
    return Decoded.parse(
        row,
        CoreError.REGISTRY_ROW_MALFORMED,
        in ->
            NO_INCARNATION.writeTo(new ByteWriter().bytes(in.bytes(ROW_LENGTH, "row"))).toBytes());
  }

  private static Bytes translate(ByteReader in) {
    int opcode = in.u8("opcode");
    // The design reports a truncated registration as malformed, whatever its version.
    in.require(opcode != REGISTER || in.remaining() > WRITER_LENGTH, "The writer is truncated.");
    int version = in.u8("version");
    in.require(version == 1, CoreError.ENTRY_VERSION_UNKNOWN, "Unknown version %02x.", version);
    ByteWriter out = new ByteWriter().u8(opcode).u8(2);
    switch (opcode) {
      case REGISTER -> translateWriter(in, out);
      case BOOTSTRAP -> translateBootstrap(in, out.u64(NO_TIME.unixMillis()));
      case ROTATE -> translateRotation(in, out.u64(NO_TIME.unixMillis()));
      default -> throw CoreError.ENTRY_OPCODE_UNKNOWN.fault("Unknown opcode %02x.", opcode);
    }
    return out.toBytes();
  }

  private static void translateBootstrap(ByteReader in, ByteWriter out) {
    KeyChangeCodec.writeKey(out, KeyChangeCodec.readKey(in));
    KeyChangeCodec.writeKey(out, KeyChangeCodec.readKey(in));
    long count = in.u32("count");
    out.u32(count);
    for (long i = 0; i < count; i++) {
      translateWriter(in, out);
    }
    ClusterVersion.SUPPORTED.writeTo(NO_KEK.writeTo(out));
  }

  private static void translateRotation(ByteReader in, ByteWriter out) {
    int kind = in.u8("kind");
    in.require(
        kind == 1 || kind == 4 || kind == 5,
        CoreError.ENTRY_SUBTAG_UNKNOWN,
        "Unknown kind %02x.",
        kind);
    out.u8(kind).u32(in.u32("dek_id"));
    int purpose = in.u8("purpose");
    out.u8(purpose).blob(in.blob("wrapped"));
    translateWriter(in, purpose == Purpose.STORAGE.code() ? new ByteWriter() : out);
    NO_KEK.writeTo(out);
  }

  private static void translateWriter(ByteReader in, ByteWriter out) {
    NO_INCARNATION.writeTo(out.bytes(in.bytes(WRITER_LENGTH, "writer")));
  }
}
