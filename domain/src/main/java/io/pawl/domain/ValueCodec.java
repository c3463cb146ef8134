// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.key.DekId;
import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueSettings;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes the metadata of values.
 *
 * <pre>
 * history   for each version: number u64 | revision u64 | stored_at u64 | deleted_at u64
 *                             | destroyed u8 | dek_id u32 | length u32 | type_len u8 | type
 * changes   for each value: version u64 | deleted u8 | name
 * name      mount u64 | name_len u16 | name
 * settings  max_versions u8 | cas_required u8 | delete_after_ms u64
 * </pre>
 */
final class ValueCodec {
  private static final int TYPICAL_VERSION_BYTES = 72;

  private ValueCodec() {}

  static Bytes encode(ValueHistory history) {
    ByteWriter out = new ByteWriter(history.versions().size() * TYPICAL_VERSION_BYTES);
    for (ValueVersion version : history.versions()) {
      out.u64(version.number())
          .u64(version.revision())
          .u64(version.storedAt())
          .u64(version.deletedAt())
          .flag(version.destroyed())
          .u32(version.key().value())
          .u32(version.length());
      write(out, version.type());
    }
    return out.toBytes();
  }

  static ValueHistory readHistory(ByteReader in) {
    return new ValueHistory(in.listToEnd(ValueCodec::readVersion));
  }

  private static ValueVersion readVersion(ByteReader in) {
    return new ValueVersion(
        in.u64("number"),
        in.u64("revision"),
        in.u64("stored_at"),
        in.u64("deleted_at"),
        in.flag("destroyed"),
        new DekId(in.u32("dek_id")),
        readLength(in),
        readType(in));
  }

  private static int readLength(ByteReader in) {
    long length = in.u32("length");
    in.require(length <= Integer.MAX_VALUE, "Invalid value length %s.", length);
    return (int) length;
  }

  /** Writes a media type, which is always ASCII. */
  static void write(ByteWriter out, String type) {
    out.u8(type.length()).bytes(Bytes.utf8(type));
  }

  static String readType(ByteReader in) {
    return in.string(in.u8("type_len"), StandardCharsets.US_ASCII, "type");
  }

  static Bytes encode(List<ChangedValue> changes) {
    ByteWriter out = new ByteWriter();
    changes.forEach(each -> write(out.u64(each.version()).flag(each.deleted()), each.name()));
    return out.toBytes();
  }

  static List<ChangedValue> readChanges(ByteReader in) {
    return in.listToEnd(ValueCodec::readChange);
  }

  private static ChangedValue readChange(ByteReader in) {
    long version = in.u64("version");
    boolean deleted = in.flag("deleted");
    return new ChangedValue(readName(in), version, deleted);
  }

  static ByteWriter write(ByteWriter out, ValueName name) {
    return out.u64(name.mount()).string(name.value());
  }

  static ValueName readName(ByteReader in) {
    return new ValueName(in.u64("mount"), in.string("name"));
  }

  static ByteWriter write(ByteWriter out, ValueSettings settings) {
    return out.u8((int) settings.maxVersions())
        .flag(settings.casRequired())
        .u64(settings.deleteAfter());
  }

  static ValueSettings readSettings(ByteReader in) {
    return new ValueSettings(
        in.u8("max_versions"), in.flag("cas_required"), in.u64("delete_after_ms"));
  }
}
