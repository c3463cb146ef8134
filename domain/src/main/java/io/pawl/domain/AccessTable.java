// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.access.Grants;
import io.pawl.domain.access.Token;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;

/**
 * Tokens and access rules, encoded by {@link AccessCodec}.
 *
 * <pre>
 * "!expiring|" name | ttl u64 | digest 32    a copy of the row of a token that expires
 * "!grants|" principal                       the principal's grants
 * "!rules-version"                           u64, the revision that last changed any grants
 * "!token|" digest 32                        a token's owner and expiry
 * </pre>
 */
public final class AccessTable {
  private static final Bytes EXPIRING = Bytes.utf8("!expiring|");
  private static final Bytes GRANTS = Bytes.utf8("!grants|");
  private static final Bytes RULES_VERSION = Bytes.utf8("!rules-version");
  private static final Bytes TOKENS = Bytes.utf8("!token|");

  private final Rows rows;

  AccessTable(Rows rows) {
    this.rows = rows;
  }

  public Grants grants(String principal) {
    return rows.get(grantsKey(principal), AccessCodec::readGrants).orElse(Grants.NONE);
  }

  /** Lists the principals after this one that have rules or are denied, with their grants. */
  public Page<Map.Entry<String, Grants>> grantsAfter(String principal) {
    return rows.page(
        GRANTS,
        Rows.successor(grantsKey(principal)),
        Page.MAX_ITEMS,
        (name, row) -> Map.entry(Rows.string(name), Rows.parse(row, AccessCodec::readGrants)));
  }

  /** The revision that last changed an access rule. Tokens do not affect it. */
  public long rulesVersion() {
    return rows.counter(RULES_VERSION);
  }

  void putGrants(String principal, Grants grants, long revision) {
    rows.put(RULES_VERSION, Rows.u64(revision));
    if (grants.equals(Grants.NONE)) {
      rows.remove(grantsKey(principal));
    } else {
      rows.put(grantsKey(principal), AccessCodec.write(new ByteWriter(), grants).toBytes());
    }
  }

  public Optional<Token> token(Bytes digest) {
    return rows.get(TOKENS.concat(digest)).map(row -> decodeToken(digest, row));
  }

  /**
   * Lists tokens in digest order, including expired ones.
   *
   * @param after an exclusive lower bound for the digests, of any length
   */
  public Page<Token> tokens(Bytes after, int limit) {
    return rows.page(TOKENS, Rows.successor(TOKENS.concat(after)), limit, AccessTable::decodeToken);
  }

  /** Lists a principal's tokens that expire or have expired, shortest TTL first. */
  public Page<Token> expiringTokens(String principal) {
    Bytes prefix = expiringPrefix(principal).toBytes();
    return rows.page(
        prefix, prefix, Page.MAX_ITEMS, (key, row) -> decodeToken(key.suffix(Long.BYTES), row));
  }

  void putToken(Token token) {
    removeToken(token.digest());
    Bytes row = AccessCodec.write(new ByteWriter(), token).toBytes();
    rows.put(TOKENS.concat(token.digest()), row);
    expiringKey(token).ifPresent(key -> rows.put(key, row));
  }

  /** Removes every token, except those that are only in the pending writes. */
  void removeCommittedTokens() {
    Optional<Bytes> cursor = Optional.of(Bytes.EMPTY);
    while (cursor.isPresent()) {
      Page<Token> page = tokens(cursor.get(), Page.MAX_ITEMS);
      page.items().forEach(token -> removeToken(token.digest()));
      cursor = page.next(Token::digest);
    }
  }

  void removeToken(Bytes digest) {
    token(digest).flatMap(AccessTable::expiringKey).ifPresent(rows::remove);
    rows.remove(TOKENS.concat(digest));
  }

  private static Optional<Bytes> expiringKey(Token token) {
    return token
        .expiry()
        .map(
            expiry ->
                expiringPrefix(token.principal())
                    .u64(token.ttlMillis())
                    .bytes(token.digest())
                    .toBytes());
  }

  private static ByteWriter expiringPrefix(String principal) {
    return new ByteWriter().bytes(EXPIRING).string(principal);
  }

  private static Bytes grantsKey(String principal) {
    return GRANTS.concat(Bytes.utf8(principal));
  }

  private static Token decodeToken(Bytes digest, Bytes row) {
    return Rows.parse(row, in -> AccessCodec.readToken(digest, in));
  }
}
