// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;

/// Encodes the rows of the writer registry.
///
/// ```
/// key    "!encryption|writers|" 20 | dek_id u32 | '|' | slot u16                         27 bytes
/// value  node_id u64 | first_seen u16 | last_seen u16 | incarnation 16                   28 bytes
/// ```
///
/// `first_seen` and `last_seen` are the first and the last epoch of the [WriterRow]. Encoded keys
/// sort in [WriterKey] order. A value of another length is an error, and is never treated as a
/// missing row.
public final class StoredRowCodec {
  /// The key prefix of all registry rows.
  public static final Bytes NAMESPACE = Bytes.utf8("!encryption|writers|");

  private static final int SEPARATOR = '|';

  private StoredRowCodec() {}

  public static Bytes encodeKey(WriterKey key) {
    return dekPrefix(key.dek()).concat(new ByteWriter().u16(key.slot().value()).toBytes());
  }

  /// The key prefix of the rows under one DEK.
  public static Bytes dekPrefix(DekId dek) {
    return new ByteWriter().bytes(NAMESPACE).u32(dek.value()).u8(SEPARATOR).toBytes();
  }

  public static Decoded<WriterKey> decodeKey(Bytes key) {
    return Decoded.parse(key, CoreError.REGISTRY_KEY_MALFORMED, StoredRowCodec::readKey);
  }

  private static WriterKey readKey(ByteReader in) {
    in.require(
        in.bytes(NAMESPACE.length(), "namespace").equals(NAMESPACE),
        "The key is not in the writers' namespace.");
    DekId dek = new DekId(in.u32("dek_id"));
    in.require(in.u8("separator") == SEPARATOR, "The separator is missing.");
    return new WriterKey(dek, new NodeSlot(in.u16("slot")));
  }

  public static Bytes encodeValue(WriterRow row) {
    ByteWriter out =
        new ByteWriter()
            .u64(row.owner().bits())
            .u16(row.firstEpoch().value())
            .u16(row.lastEpoch().value());
    return row.incarnation().writeTo(out).toBytes();
  }

  /// Decodes a key and its row, and checks that the owner's slot matches the key.
  public static Decoded<StoredRow> decode(Bytes key, Bytes value) {
    return Decoded.parse(
        value,
        CoreError.REGISTRY_ROW_MALFORMED,
        in -> new StoredRow(decodeKey(key).orElseThrow(), readValue(in)));
  }

  public static WriterRow readValue(ByteReader in) {
    return new WriterRow(
        new NodeId(in.u64("node_id")),
        new LocalEpoch(in.u16("first_seen")),
        new LocalEpoch(in.u16("last_seen")),
        Incarnation.read(in));
  }
}
