// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes histories, watch events, and the fields of {@link Write} commands.
 *
 * <pre>
 * command   opcode u8 = 01 | version u8 = 2 | at_ms u64 | settings | changes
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
 * </pre>
 */
public final class ValueCodec {
  private static final int TYPICAL_VERSION_BYTES = 80;

  private ValueCodec() {}

  static void write(ByteWriter out, ValueMetadata.Update update) {
    out.flag(update.isPatch())
        .optional(update.settings().maxVersions(), out::u64)
        .optional(update.settings().casRequired(), out::flag)
        .optional(update.settings().deleteAfter(), out::u64)
        .optional(update.custom(), out::strings);
  }

  static ValueMetadata.Update readUpdate(ByteReader in) {
    return new ValueMetadata.Update(
        in.flag("is_patch"),
        new ValueSettings.Update(
            in.optional("has_max_versions", field -> field.u64("max_versions")),
            in.optional("has_cas_required", field -> field.flag("cas_required")),
            in.optional("has_delete_after", field -> field.u64("delete_after_ms"))),
        in.optional("has_custom", field -> field.strings("custom")));
  }

  public static Bytes encode(ValueHistory history) {
    ByteWriter out = new ByteWriter((history.versions().size() + 1) * TYPICAL_VERSION_BYTES);
    ValueMetadata metadata = history.metadata();
    metadata.settings().writeTo(out).strings(metadata.custom());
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
            ValueSettings.read(in),
            in.strings("custom"),
            in.u64("created_at"),
            in.u64("updated_at")),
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
  static void write(ByteWriter out, String type) {
    out.u8(type.length()).bytes(Bytes.utf8(type));
  }

  static String readType(ByteReader in) {
    return in.string(in.u8("type_len"), StandardCharsets.US_ASCII, "type");
  }

  public static Bytes encode(List<ChangedValue> changes) {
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

  static ByteWriter write(ByteWriter out, ValueName name) {
    return out.u64(name.mount()).string(name.value());
  }

  static ValueName readName(ByteReader in) {
    return new ValueName(in.u64("mount"), in.string("name"));
  }
}
