// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Configure;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Permitted;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reencrypt;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueMetadata;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueSettings;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes changes to values, and their metadata.
 *
 * <pre>
 * change    kind u8 | name, and then by kind:
 *   put 1        permitted | condition u64 | type_len u8 | type | len u32 | envelope
 *   delete 2     condition u64 | with_history u8
 *   undo 3       condition u64
 *   reencrypt 4  version u64 | revision u64 | len u32 | envelope
 *   mark 5       mark u8 | count u8 | versions u64
 *   configure 6  permitted | is_patch u8, and then a flag u8 before each that is present of:
 *                  max_versions u64 | cas_required u8 | delete_after_ms u64 | custom
 * history   settings | custom | created_at u64 | updated_at u64, and then for each version:
 *             number u64 | revision u64 | stored_at u64 | deleted_at u64 | expires_at u64
 *             | destroyed u8 | dek_id u32 | length u32 | type_len u8 | type
 * events    for each value: version u64 | deleted u8 | name
 * permitted create u8 | update u8
 * custom    count u16, and then for each entry: len u16 | key | len u16 | value
 * name      mount u64 | name_len u16 | name
 * settings  max_versions u8 | cas_required u8 | delete_after_ms u64
 * </pre>
 */
final class ValueCodec {
  private static final int TYPICAL_VERSION_BYTES = 80;

  private ValueCodec() {}

  static void write(ByteWriter out, ValueChange change) {
    ValueName name = change.name();
    if (change instanceof Put put) {
      write(out.u8(1), name);
      write(out, put.permitted()).u64(put.condition().revision());
      write(out, put.type());
      CommandCodec.write(out, put.envelope());
    } else if (change instanceof Delete delete) {
      write(out.u8(2), name).u64(delete.condition().revision()).flag(delete.withHistory());
    } else if (change instanceof Undo undo) {
      write(out.u8(3), name).u64(undo.condition().revision());
    } else if (change instanceof Reencrypt reencrypt) {
      write(out.u8(4), name).u64(reencrypt.version()).u64(reencrypt.revision());
      CommandCodec.write(out, reencrypt.envelope());
    } else if (change instanceof Mark mark) {
      write(out.u8(5), name).u8(mark.kind().code()).u8(mark.versions().size());
      mark.versions().forEach(out::u64);
    } else {
      Configure configure = (Configure) change;
      ValueMetadata.Update update = configure.update();
      write(out.u8(6), name);
      write(out, configure.permitted())
          .flag(update.isPatch())
          .optional(update.settings().maxVersions(), out::u64)
          .optional(update.settings().casRequired(), out::flag)
          .optional(update.settings().deleteAfter(), out::u64)
          .optional(update.custom(), out::strings);
    }
  }

  static ValueChange readChange(ByteReader in) {
    int kind = in.u8("kind");
    ValueName name = readName(in);
    return switch (kind) {
      case 1 ->
          new Put(
              name, readPermitted(in), readCondition(in), readType(in), CommandCodec.readBytes(in));
      case 2 -> new Delete(name, readCondition(in), in.flag("with_history"));
      case 3 -> new Undo(name, readCondition(in));
      case 4 ->
          new Reencrypt(name, in.u64("version"), in.u64("revision"), CommandCodec.readBytes(in));
      case 5 ->
          new Mark(
              name,
              Mark.Kind.ofCode(in.u8("mark")),
              in.list(in.u8("count"), each -> each.u64("version")));
      case 6 -> new Configure(name, readPermitted(in), readUpdate(in));
      default ->
          throw in.malformed(Sentinel.ENTRY_MALFORMED, "Unknown value change kind %02x.", kind);
    };
  }

  private static Condition readCondition(ByteReader in) {
    return new Condition(in.u64("condition"));
  }

  private static ByteWriter write(ByteWriter out, Permitted permitted) {
    return out.flag(permitted.create()).flag(permitted.update());
  }

  private static Permitted readPermitted(ByteReader in) {
    return new Permitted(in.flag("create"), in.flag("update"));
  }

  private static ValueMetadata.Update readUpdate(ByteReader in) {
    return new ValueMetadata.Update(
        in.flag("is_patch"),
        new ValueSettings.Update(
            in.optional("has_max_versions", field -> field.u64("max_versions")),
            in.optional("has_cas_required", field -> field.flag("cas_required")),
            in.optional("has_delete_after", field -> field.u64("delete_after_ms"))),
        in.optional("has_custom", field -> field.strings("custom")));
  }

  static Bytes encode(ValueHistory history) {
    ByteWriter out = new ByteWriter((history.versions().size() + 1) * TYPICAL_VERSION_BYTES);
    ValueMetadata metadata = history.metadata();
    write(out, metadata.settings()).strings(metadata.custom());
    out.u64(metadata.createdAt()).u64(metadata.updatedAt());
    for (ValueVersion version : history.versions()) {
      out.u64(version.number())
          .u64(version.revision())
          .u64(version.storedAt())
          .u64(version.deletedAt())
          .u64(version.expiresAt())
          .flag(version.destroyed())
          .u32(version.key().value())
          .u32(version.length());
      write(out, version.type());
    }
    return out.toBytes();
  }

  static ValueHistory readHistory(ByteReader in) {
    return new ValueHistory(
        new ValueMetadata(
            readSettings(in), in.strings("custom"), in.u64("created_at"), in.u64("updated_at")),
        in.listToEnd(ValueCodec::readVersion));
  }

  private static ValueVersion readVersion(ByteReader in) {
    return new ValueVersion(
        in.u64("number"),
        in.u64("revision"),
        in.u64("stored_at"),
        in.u64("deleted_at"),
        in.u64("expires_at"),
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
  private static void write(ByteWriter out, String type) {
    out.u8(type.length()).bytes(Bytes.utf8(type));
  }

  private static String readType(ByteReader in) {
    return in.string(in.u8("type_len"), StandardCharsets.US_ASCII, "type");
  }

  static Bytes encode(List<ChangedValue> changes) {
    ByteWriter out = new ByteWriter();
    changes.forEach(each -> write(out.u64(each.version()).flag(each.deleted()), each.name()));
    return out.toBytes();
  }

  static List<ChangedValue> readChanges(ByteReader in) {
    return in.listToEnd(ValueCodec::readEvent);
  }

  private static ChangedValue readEvent(ByteReader in) {
    long version = in.u64("version");
    boolean deleted = in.flag("deleted");
    return new ChangedValue(readName(in), version, deleted);
  }

  private static ByteWriter write(ByteWriter out, ValueName name) {
    return out.u64(name.mount()).string(name.value());
  }

  private static ValueName readName(ByteReader in) {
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
