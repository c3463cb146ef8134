// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.primitives.Ints;
import io.pawl.domain.key.DekId;
import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.ByteCursor;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes the metadata of values.
 *
 * <pre>
 * history   for each version: number u64 | revision u64 | stored_at u64 | deleted_at u64
 *                             | destroyed u8 | dek_id u32 | length u32 | type_len u8 | type
 * changes   for each value: version u64 | deleted u8 | name_len u16 | name
 * </pre>
 */
final class ValueCodec {
  private static final int TYPICAL_VERSION_BYTES = 72;

  private ValueCodec() {}

  static Bytes encode(ValueHistory history) {
    ByteTape tape = new ByteTape(history.versions().size() * TYPICAL_VERSION_BYTES);
    for (ValueVersion version : history.versions()) {
      tape.u64(version.number())
          .u64(version.revision())
          .u64(version.storedAt())
          .u64(version.deletedAt())
          .flag(version.destroyed())
          .u32(version.key().value())
          .u32(version.length());
      write(tape, version.type());
    }
    return tape.bytes();
  }

  static ValueHistory readHistory(ByteCursor cursor) {
    return new ValueHistory(cursor.all(ValueCodec::readVersion));
  }

  private static ValueVersion readVersion(ByteCursor cursor) {
    return new ValueVersion(
        cursor.u64("number"),
        cursor.u64("revision"),
        cursor.u64("stored_at"),
        cursor.u64("deleted_at"),
        cursor.flag("destroyed"),
        new DekId(cursor.u32("dek_id")),
        Ints.checkedCast(cursor.u32("length")),
        readType(cursor));
  }

  /** Writes a media type, which is always ASCII. */
  static void write(ByteTape tape, String type) {
    tape.u8(type.length()).run(Bytes.utf8(type));
  }

  static String readType(ByteCursor cursor) {
    return cursor.text(cursor.u8("type_len"), StandardCharsets.US_ASCII, "type");
  }

  static Bytes encode(List<ChangedValue> changes) {
    ByteTape tape = new ByteTape();
    changes.forEach(each -> tape.u64(each.version()).flag(each.deleted()).text(each.name().text()));
    return tape.bytes();
  }

  static List<ChangedValue> readChanges(ByteCursor cursor) {
    return cursor.all(ValueCodec::readChange);
  }

  private static ChangedValue readChange(ByteCursor cursor) {
    long version = cursor.u64("version");
    boolean deleted = cursor.flag("deleted");
    return new ChangedValue(new ValueName(cursor.text("name")), version, deleted);
  }
}
