// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;

/// Encodes the key ring as a single row, which does not exist before the bootstrap.
///
/// ```
/// key    "!encryption|keyring" 19
/// value  version u8 = 3 | active_storage u32 | active_raft u32 | count u32 (2..4096)
///          | count keys in id order, each:
///            id u32 | purpose u8 | created_at_ms u64 | revision u64 | wrapped_len u32 (1..4096) | wrapped
///          | kek_id u32 | unreleased u8 | count u8 | count former KEKs, each: kek_id u32
/// ```
public final class KeyRingCodec {
  public static final Bytes KEY = Bytes.utf8("!encryption|keyring");

  private static final int VERSION = 3;
  private static final int ACTIVE_RAFT_OFFSET = Byte.BYTES + Integer.BYTES;

  private KeyRingCodec() {}

  public static Bytes encode(KeyRing ring) {
    ByteWriter out = new ByteWriter().u8(VERSION);
    out.u32(ring.activeStorage().value()).u32(ring.activeRaft().value()).u32(ring.keys().size());
    ring.keys().forEach(key -> writeKey(out, key));
    writeHistory(out, ring.kekHistory());
    return out.toBytes();
  }

  private static void writeHistory(ByteWriter out, KekHistory history) {
    history.current().writeTo(out).u8(history.unreleasedCount()).u8(history.former().size());
    history.former().forEach(kek -> kek.writeTo(out));
  }

  private static void writeKey(ByteWriter out, RingKey key) {
    out.u32(key.id().value()).u8(key.purpose().code());
    out.u64(key.createdAt().unixMillis()).u64(key.revision());
    out.blob(key.wrapped().bytes());
  }

  public static Decoded<KeyRing> decode(Bytes value) {
    return Decoded.parse(value, CoreError.STORED_VALUE_MALFORMED, KeyRingCodec::read);
  }

  /// Reads only the id of the active raft key from an encoded ring.
  public static DekId activeRaft(Bytes value) {
    return Rows.parse(
        value.prefix(ACTIVE_RAFT_OFFSET + Integer.BYTES),
        in -> {
          in.bytes(ACTIVE_RAFT_OFFSET, "version and active_storage");
          return new DekId(in.u32("active_raft"));
        });
  }

  private static KeyRing read(ByteReader in) {
    int version = in.u8("version");
    in.require(version == VERSION, "Unknown version %02x.", version);

    return new KeyRing(
        new DekId(in.u32("active_storage")),
        new DekId(in.u32("active_raft")),
        in.list(in.u32("count"), KeyRingCodec::readKey),
        readHistory(in));
  }

  private static KekHistory readHistory(ByteReader in) {
    KekId current = KekId.read(in);
    int unreleased = in.u8("unreleased");
    return new KekHistory(current, in.list(in.u8("count"), KekId::read), unreleased);
  }

  private static RingKey readKey(ByteReader in) {
    DekId id = new DekId(in.u32("id"));
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    CreatedAt createdAt = new CreatedAt(in.u64("created_at_ms"));
    long revision = in.u64("revision");
    WrappedDek wrapped = new WrappedDek(in.bytes(in.u32("wrapped_len"), "wrapped"));
    return new RingKey(id, purpose, wrapped, createdAt, revision);
  }
}
