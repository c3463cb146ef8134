// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.AccessChange.Allow;
import io.pawl.domain.access.AccessChange.CreateToken;
import io.pawl.domain.access.AccessChange.Deny;
import io.pawl.domain.access.AccessChange.RemoveRules;
import io.pawl.domain.access.AccessChange.Restore;
import io.pawl.domain.access.AccessChange.RevokeToken;
import io.pawl.domain.access.Grants;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Rule.Level;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * Encodes tokens, grants and changes to them.
 *
 * <pre>
 * change    create 1  digest 32 | token | count u16 | digests of replaced tokens
 *           revoke 2  digest 32
 *           allow 3   name | rule
 *           deny 4    name
 *           restore 5 name
 *           remove 6  name | prefix
 * token     name | operator u8 | created_at_ms u64 | expires_at_ms u64
 * grants    denied u8 | rules
 * rule      level u8 (0 read, 1 write) | prefix
 * name, prefix   length u16 | UTF-8
 * </pre>
 */
final class AccessCodec {
  private AccessCodec() {}

  static void write(ByteWriter out, AccessChange change) {
    if (change instanceof CreateToken create) {
      write(out.u8(1).bytes(create.token().digest()), create.token());
      out.u16(create.evicted().size());
      create.evicted().forEach(out::bytes);
    } else if (change instanceof RevokeToken revoke) {
      out.u8(2).bytes(revoke.digest());
    } else if (change instanceof Allow allow) {
      write(out.u8(3).string(allow.principal()), allow.rule());
    } else if (change instanceof Deny deny) {
      out.u8(4).string(deny.principal());
    } else if (change instanceof Restore restore) {
      out.u8(5).string(restore.principal());
    } else {
      RemoveRules remove = (RemoveRules) change;
      out.u8(6).string(remove.principal()).string(remove.prefix());
    }
  }

  static AccessChange read(ByteReader in) {
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 ->
          new CreateToken(
              readToken(readDigest(in), in), in.list(in.u16("count"), AccessCodec::readDigest));
      case 2 -> new RevokeToken(readDigest(in));
      case 3 -> new Allow(in.string("name"), readRule(in));
      case 4 -> new Deny(in.string("name"));
      case 5 -> new Restore(in.string("name"));
      case 6 -> new RemoveRules(in.string("name"), in.string("prefix"));
      default ->
          throw in.malformed(Sentinel.ENTRY_MALFORMED, "Unknown access change kind %s.", kind);
    };
  }

  private static Bytes readDigest(ByteReader in) {
    return in.bytes(Token.DIGEST_LENGTH, "digest");
  }

  /** Omits the digest, which is the key of the token's row. */
  static ByteWriter write(ByteWriter out, Token token) {
    return out.string(token.principal())
        .flag(token.operator())
        .u64(token.createdAt())
        .u64(token.expiresAt());
  }

  static Token readToken(Bytes digest, ByteReader in) {
    return new Token(
        digest,
        in.string("name"),
        in.flag("operator"),
        in.u64("created_at_ms"),
        in.u64("expires_at_ms"));
  }

  static ByteWriter write(ByteWriter out, Grants grants) {
    out.flag(grants.denied());
    grants.rules().forEach(rule -> write(out, rule));
    return out;
  }

  static Grants readGrants(ByteReader in) {
    return new Grants(in.flag("denied"), in.listToEnd(AccessCodec::readRule));
  }

  private static void write(ByteWriter out, Rule rule) {
    out.flag(rule.level() == Level.WRITE).string(rule.prefix());
  }

  private static Rule readRule(ByteReader in) {
    return new Rule(in.flag("level") ? Level.WRITE : Level.READ, in.string("prefix"));
  }
}
