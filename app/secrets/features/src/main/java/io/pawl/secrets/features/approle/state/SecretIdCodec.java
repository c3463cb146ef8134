// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.state;

import static io.pawl.secrets.server.state.token.TokenCodec.readDigest;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.SecretId.StorageKey;
import io.pawl.secrets.server.state.token.TokenCodec;
import java.util.List;

/**
 * Encodes secret IDs, for both rows and {@link SecretIdChange} commands.
 *
 * <pre>
 * command    opcode u8 = 11 | version u8 = 2 | change
 * change     create 1   mount_id u64 | role | digest 32 | secret_id
 *            redeem 2   digest 32 | token_digest 32 | token, see {@link TokenCodec}
 *            destroy 3  mount_id u64 | role | digest 32
 *            sweep 4    at_ms u64 | keys
 * key        group u64 | digest 32
 * secret_id  created_at_ms u64 | ttl_ms u64 | uses_left u64 | count u16 | each: key | value
 *            | [count u16 | creators, from cluster version 3]
 * strings    length u16 | UTF-8
 * </pre>
 */
public final class SecretIdCodec {
  private SecretIdCodec() {}

  static ByteWriter write(ByteWriter out, StorageKey key) {
    return out.u64(key.group()).bytes(key.digest());
  }

  static StorageKey readKey(ByteReader in) {
    return new StorageKey(in.u64("group"), readDigest(in));
  }

  /** Omits the digest, which is part of the row's key. */
  public static ByteWriter write(ByteWriter out, SecretId secretId) {
    out.u64(secretId.createdAt()).u64(secretId.ttl()).u64(secretId.usesLeft());
    out.strings(secretId.metadata());
    TokenCodec.writeCreators(out, secretId.creators());
    return out;
  }

  static SecretId readSecretId(Bytes digest, ByteReader in) {
    return new SecretId(
        digest,
        in.u64("created_at_ms"),
        in.u64("ttl_ms"),
        in.u64("uses_left"),
        in.strings("metadata"),
        in.remaining() == 0 ? List.of() : TokenCodec.readCreators(in));
  }
}
