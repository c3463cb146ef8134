// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.AccessChange.Allow;
import io.pawl.domain.access.AccessChange.Create;
import io.pawl.domain.access.AccessChange.Deny;
import io.pawl.domain.access.AccessChange.Remove;
import io.pawl.domain.access.AccessChange.Restore;
import io.pawl.domain.access.AccessChange.Revoke;
import io.pawl.domain.access.Rights;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Rule.Right;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteCursor;
import io.pawl.domain.wire.ByteTape;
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

  static void write(ByteTape tape, AccessChange change) {
    if (change instanceof Create create) {
      write(tape.u8(1).run(create.token().digest()), create.token());
      tape.u16(create.replaced().size());
      create.replaced().forEach(tape::run);
    } else if (change instanceof Revoke revoke) {
      tape.u8(2).run(revoke.digest());
    } else if (change instanceof Allow allow) {
      write(tape.u8(3).text(allow.name()), allow.rule());
    } else if (change instanceof Deny deny) {
      tape.u8(4).text(deny.name());
    } else if (change instanceof Restore restore) {
      tape.u8(5).text(restore.name());
    } else {
      Remove remove = (Remove) change;
      tape.u8(6).text(remove.name()).text(remove.prefix());
    }
  }

  static AccessChange read(ByteCursor cursor) {
    int kind = cursor.u8("kind");
    return switch (kind) {
      case 1 ->
          new Create(
              readToken(readDigest(cursor), cursor),
              cursor.list(cursor.u16("count"), AccessCodec::readDigest));
      case 2 -> new Revoke(readDigest(cursor));
      case 3 -> new Allow(cursor.text("name"), readRule(cursor));
      case 4 -> new Deny(cursor.text("name"));
      case 5 -> new Restore(cursor.text("name"));
      case 6 -> new Remove(cursor.text("name"), cursor.text("prefix"));
      default ->
          throw cursor.malformed(Sentinel.ENTRY_MALFORMED, "Unknown access change kind %s.", kind);
    };
  }

  private static Bytes readDigest(ByteCursor cursor) {
    return cursor.take(Token.DIGEST_LENGTH, "digest");
  }

  /** Omits the digest, which is the key of the token's row. */
  static ByteTape write(ByteTape tape, Token token) {
    return tape.text(token.name())
        .flag(token.operator())
        .u64(token.createdAt())
        .u64(token.expiresAt());
  }

  static Token readToken(Bytes digest, ByteCursor cursor) {
    return new Token(
        digest,
        cursor.text("name"),
        cursor.flag("operator"),
        cursor.u64("created_at_ms"),
        cursor.u64("expires_at_ms"));
  }

  static ByteTape write(ByteTape tape, Rights rights) {
    tape.flag(rights.denied());
    rights.rules().forEach(rule -> write(tape, rule));
    return tape;
  }

  static Rights readRights(ByteCursor cursor) {
    return new Rights(cursor.flag("denied"), cursor.all(AccessCodec::readRule));
  }

  private static void write(ByteTape tape, Rule rule) {
    tape.flag(rule.right() == Right.WRITE).text(rule.prefix());
  }

  private static Rule readRule(ByteCursor cursor) {
    return new Rule(cursor.flag("level") ? Right.WRITE : Right.READ, cursor.text("prefix"));
  }
}
