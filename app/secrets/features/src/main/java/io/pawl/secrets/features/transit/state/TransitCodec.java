// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * Encodes transit keys, their versions, and the fields of {@link TransitChange} commands.
 *
 * <pre>
 * command   opcode u8 = 12 | version u8 = 2 | change
 * change    name | one of:
 *           create 1     auto_rotate_ms u64 | material
 *           rotate 2     has_replacing u8 | [dek_id u32] | material
 *           configure 3  the fields of a key from min_available on, each after a u8 that says
 *                        whether it is present
 *           delete 4
 *           reencrypt 5  number u64 | material
 * name      mount u64 | length u16 | ASCII
 * key       name | latest u64 | min_available u64 | min_decryption u64 | min_encryption u64
 *           | deletion_allowed u8 | auto_rotate_ms u64
 * version   name | number u64 | revision u64 | material
 * material  dek_id u32 | created_at_ms u64 | envelope 78
 * </pre>
 */
public final class TransitCodec {
  private TransitCodec() {}

  static void write(ByteWriter out, TransitKey.Update update) {
    out.optional(update.minAvailableVersion(), out::u64)
        .optional(update.minDecryptionVersion(), out::u64)
        .optional(update.minEncryptionVersion(), out::u64)
        .optional(update.deletionAllowed(), out::flag)
        .optional(update.autoRotatePeriod(), out::u64);
  }

  static TransitKey.Update readUpdate(ByteReader in) {
    return new TransitKey.Update(
        in.optional("has_min_available", each -> each.u64("min_available")),
        in.optional("has_min_decryption", each -> each.u64("min_decryption")),
        in.optional("has_min_encryption", each -> each.u64("min_encryption")),
        in.optional("has_deletion_allowed", each -> each.flag("deletion_allowed")),
        in.optional("has_auto_rotate", each -> each.u64("auto_rotate_ms")));
  }

  public static Bytes encode(TransitKey key) {
    return write(new ByteWriter(), key.name())
        .u64(key.latestVersion())
        .u64(key.minAvailableVersion())
        .u64(key.minDecryptionVersion())
        .u64(key.minEncryptionVersion())
        .flag(key.deletionAllowed())
        .u64(key.autoRotatePeriod())
        .toBytes();
  }

  static TransitKey readKey(ByteReader in) {
    return new TransitKey(
        readName(in),
        in.u64("latest"),
        in.u64("min_available"),
        in.u64("min_decryption"),
        in.u64("min_encryption"),
        in.flag("deletion_allowed"),
        in.u64("auto_rotate_ms"));
  }

  public static Bytes encode(TransitVersion version) {
    ByteWriter out = write(new ByteWriter(), version.name());
    return write(out.u64(version.number()).u64(version.revision()), version.material()).toBytes();
  }

  static TransitVersion readVersion(ByteReader in) {
    return new TransitVersion(readName(in), in.u64("number"), in.u64("revision"), readMaterial(in));
  }

  static ByteWriter write(ByteWriter out, TransitName name) {
    return out.u64(name.mount()).string(name.value());
  }

  static TransitName readName(ByteReader in) {
    return new TransitName(in.u64("mount"), in.string("name"));
  }

  static ByteWriter write(ByteWriter out, KeyMaterial material) {
    return out.u32(material.id().value()).u64(material.createdAt()).bytes(material.envelope());
  }

  static KeyMaterial readMaterial(ByteReader in) {
    return new KeyMaterial(
        readId(in), in.u64("created_at_ms"), in.bytes(KeyMaterial.ENVELOPE_LENGTH, "envelope"));
  }

  static DekId readId(ByteReader in) {
    return new DekId(in.u32("dek_id"));
  }
}
