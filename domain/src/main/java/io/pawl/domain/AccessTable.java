// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.access.Rights;
import io.pawl.domain.access.Token;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Tokens and access rules, encoded by {@link AccessCodec}.
 *
 * <pre>
 * "!rights|" principal    the principal's grants
 * "!rules-version"        u64, the revision that last changed any grants
 * "!token|" digest 32     a token's owner and expiry
 * </pre>
 */
public final class AccessTable {
  private static final Bytes GRANTS = Bytes.utf8("!rights|");
  private static final Bytes RULES_VERSION = Bytes.utf8("!rules-version");
  private static final Bytes TOKENS = Bytes.utf8("!token|");

  private final Rows rows;

  AccessTable(Rows rows) {
    this.rows = rows;
  }

  public Rights grants(String principal) {
    return rows.get(grantsKey(principal), AccessCodec::readRights).orElse(Rights.NONE);
  }

  /** The grants of every principal that has rules or is denied. */
  public SortedMap<String, Rights> grants() {
    return ImmutableSortedMap.copyOf(
        rows.list(
            GRANTS,
            (principal, row) ->
                Map.entry(Rows.string(principal), Rows.parse(row, AccessCodec::readRights))));
  }

  /** The revision that last changed an access rule. Tokens do not affect it. */
  public long rulesVersion() {
    return rows.counter(RULES_VERSION);
  }

  void putGrants(String principal, Rights grants, long revision) {
    rows.put(RULES_VERSION, Rows.u64(revision));
    if (grants.equals(Rights.NONE)) {
      rows.remove(grantsKey(principal));
    } else {
      rows.put(grantsKey(principal), AccessCodec.write(new ByteTape(), grants).bytes());
    }
  }

  public Optional<Token> token(Bytes digest) {
    return rows.get(TOKENS.and(digest)).map(row -> decodeToken(digest, row));
  }

  /** All stored tokens, including expired ones. */
  public List<Token> tokens() {
    return rows.list(TOKENS, AccessTable::decodeToken);
  }

  void putToken(Token token) {
    rows.put(TOKENS.and(token.digest()), AccessCodec.write(new ByteTape(), token).bytes());
  }

  void removeToken(Bytes digest) {
    rows.remove(TOKENS.and(digest));
  }

  private static Bytes grantsKey(String principal) {
    return GRANTS.and(Bytes.utf8(principal));
  }

  private static Token decodeToken(Bytes digest, Bytes row) {
    return Rows.parse(row, cursor -> AccessCodec.readToken(digest, cursor));
  }
}
