// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static io.pawl.domain.LoginCodec.readName;
import static io.pawl.domain.TokenCodec.readDigest;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.login.SecretId;
import io.pawl.domain.login.SecretIdChange;
import io.pawl.domain.login.SecretIdChange.StorageKey;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * Encodes secret IDs and changes to them.
 *
 * <pre>
 * change     create 1   mount_id u64 | role | digest 32 | secret_id
 *            redeem 2   digest 32 | token_digest 32 | token, see {@link TokenCodec}
 *            destroy 3  mount_id u64 | role | digest 32
 *            sweep 4    at_ms u64 | keys
 * key        group u64 | digest 32
 * secret_id  created_at_ms u64 | ttl_ms u64 | uses_left u64 | count u16 | each: key | value
 * strings    length u16 | UTF-8
 * </pre>
 */
final class SecretIdCodec {
  private SecretIdCodec() {}

  static void write(ByteWriter out, SecretIdChange change) {
    if (change instanceof SecretIdChange.Create create) {
      out.u8(1).u64(create.mountId()).string(create.role().value());
      write(out.bytes(create.secretId().digest()), create.secretId());
    } else if (change instanceof SecretIdChange.Redeem redeem) {
      out.u8(2).bytes(redeem.digest());
      TokenCodec.write(out.bytes(redeem.token().digest()), redeem.token());
    } else if (change instanceof SecretIdChange.Destroy destroy) {
      out.u8(3).u64(destroy.mountId()).string(destroy.role().value()).bytes(destroy.digest());
    } else {
      SecretIdChange.Sweep sweep = (SecretIdChange.Sweep) change;
      out.u8(4).u64(sweep.at());
      sweep.keys().forEach(key -> write(out, key));
    }
  }

  static SecretIdChange read(ByteReader in) {
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 ->
          new SecretIdChange.Create(
              in.u64("mount_id"), readName(in), readSecretId(readDigest(in), in));
      case 2 -> new SecretIdChange.Redeem(readDigest(in), TokenCodec.readToken(readDigest(in), in));
      case 3 -> new SecretIdChange.Destroy(in.u64("mount_id"), readName(in), readDigest(in));
      case 4 -> new SecretIdChange.Sweep(in.u64("at_ms"), in.listToEnd(SecretIdCodec::readKey));
      default -> throw in.malformed(Sentinel.ENTRY_MALFORMED, "Unknown secret ID change %s.", kind);
    };
  }

  static ByteWriter write(ByteWriter out, StorageKey key) {
    return out.u64(key.group()).bytes(key.digest());
  }

  static StorageKey readKey(ByteReader in) {
    return new StorageKey(in.u64("group"), readDigest(in));
  }

  /** Omits the digest, which is part of the row's key. */
  static ByteWriter write(ByteWriter out, SecretId secretId) {
    return out.u64(secretId.createdAt())
        .u64(secretId.ttl())
        .u64(secretId.usesLeft())
        .strings(secretId.metadata());
  }

  static SecretId readSecretId(Bytes digest, ByteReader in) {
    return new SecretId(
        digest,
        in.u64("created_at_ms"),
        in.u64("ttl_ms"),
        in.u64("uses_left"),
        in.strings("metadata"));
  }
}
