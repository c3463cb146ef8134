// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.access.Grants;
import io.pawl.domain.access.Token;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Tokens and access rules, encoded by {@link AccessCodec}.
 *
 * <pre>
 * "!grants|" principal    the principal's grants
 * "!rules-version"        u64, the revision that last changed any grants
 * "!token|" digest 32     a token's owner and expiry
 * </pre>
 */
public final class AccessTable {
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

  /** The grants of every principal that has rules or is denied. */
  public SortedMap<String, Grants> grants() {
    return ImmutableSortedMap.copyOf(
        rows.list(
            GRANTS,
            (principal, row) ->
                Map.entry(Rows.string(principal), Rows.parse(row, AccessCodec::readGrants))));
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

  /** All stored tokens, including expired ones. */
  public List<Token> tokens() {
    return rows.list(TOKENS, AccessTable::decodeToken);
  }

  void putToken(Token token) {
    rows.put(TOKENS.concat(token.digest()), AccessCodec.write(new ByteWriter(), token).toBytes());
  }

  void removeToken(Bytes digest) {
    rows.remove(TOKENS.concat(digest));
  }

  private static Bytes grantsKey(String principal) {
    return GRANTS.concat(Bytes.utf8(principal));
  }

  private static Token decodeToken(Bytes digest, Bytes row) {
    return Rows.parse(row, in -> AccessCodec.readToken(digest, in));
  }
}
