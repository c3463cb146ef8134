// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenChange;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tokens, encoded by {@link TokenCodec}, and their indexes. A token that is no longer valid stays
 * here until it has no children, and is then swept.
 *
 * <pre>
 * "!token|" digest 32                             the token
 * "!token-bytes|" principal                       u64, the size of the principal's tokens
 * "!token-child|" parent 32 | digest 32           empty
 * "!token-children|" parent 32                    u64, the number of its children
 * "!token-expiry|" expires_at_ms u64 | digest 32  empty; a revoked token expires at 0
 * </pre>
 */
public final class TokenTable {
  /** The most tokens in a chain of parents. Every request reads all its token's ancestors. */
  static final int MAX_DEPTH = 16;

  /** About 250,000 typical tokens. */
  static final long MAX_BYTES_PER_PRINCIPAL = 64L << 20;

  private static final Bytes ALL = Bytes.utf8("!token");
  private static final Bytes TOKENS = Bytes.utf8("!token|");
  private static final Bytes SIZES = Bytes.utf8("!token-bytes|");
  private static final Bytes CHILDREN = Bytes.utf8("!token-child|");
  private static final Bytes CHILD_COUNTS = Bytes.utf8("!token-children|");
  private static final Bytes EXPIRIES = Bytes.utf8("!token-expiry|");

  private final Rows rows;

  TokenTable(Rows rows) {
    this.rows = rows;
  }

  /** The token with this digest, unless it or an ancestor has expired or been revoked. */
  public Optional<Token> valid(Bytes digest, long at) {
    return stored(digest).filter(token -> isValid(token, at));
  }

  public boolean isValid(Token token, long at) {
    return !token.isExpiredAt(at)
        && token.spec().login().map(this::isEnabled).orElse(true)
        && token.parent().map(parent -> valid(parent, at).isPresent()).orElse(true);
  }

  private boolean isEnabled(TokenSpec.Login login) {
    return new MountTable(rows)
        .get(login.mountPath())
        .filter(mount -> mount.id() == login.mountId())
        .isPresent();
  }

  /** The token with this digest, valid or not. */
  public Optional<Token> stored(Bytes digest) {
    return rows.get(TOKENS.concat(digest), in -> TokenCodec.readToken(digest, in));
  }

  /**
   * Lists tokens in digest order, valid or not.
   *
   * @param after an exclusive lower bound for the digests, of any length
   */
  public Page<Token> list(Bytes after, int limit) {
    return rows.page(
        TOKENS,
        Rows.successor(TOKENS.concat(after)),
        limit,
        (digest, row) -> Rows.parse(row, in -> TokenCodec.readToken(digest, in)));
  }

  /** The next sweep, or empty if no token has expired or been revoked. Scans the store. */
  public Optional<TokenChange.Sweep> nextSweep(long now) {
    Set<Bytes> batch = new LinkedHashSet<>();
    List<Bytes> due =
        rows.page(EXPIRIES, EXPIRIES, TokenChange.Sweep.MAX_TOKENS, (key, row) -> key).items();
    due.stream()
        .takeWhile(key -> Rows.number(key.prefix(Long.BYTES)) <= now)
        .forEach(key -> addChildrenFirst(key.suffix(Long.BYTES), batch));
    return batch.isEmpty()
        ? Optional.empty()
        : Optional.of(new TokenChange.Sweep(now, List.copyOf(batch)));
  }

  private void addChildrenFirst(Bytes digest, Set<Bytes> batch) {
    int room = TokenChange.Sweep.MAX_TOKENS - batch.size();
    if (room > 0 && hasChildren(digest)) {
      Bytes prefix = CHILDREN.concat(digest);
      rows.page(prefix, prefix, room, (child, row) -> child)
          .items()
          .forEach(child -> addChildrenFirst(child, batch));
    }
    if (batch.size() < TokenChange.Sweep.MAX_TOKENS) {
      batch.add(digest);
    }
  }

  boolean hasChildren(Bytes digest) {
    return rows.counter(CHILD_COUNTS.concat(digest)) > 0;
  }

  /** The length of a token's chain of parents, including itself. */
  int depth(Token token) {
    return 1 + token.parent().flatMap(this::stored).map(this::depth).orElse(0);
  }

  long bytesOf(String principal) {
    return rows.counter(sizeKey(principal));
  }

  void add(Token token) {
    write(token);
    token
        .parent()
        .ifPresent(
            parent -> {
              rows.put(CHILDREN.concat(parent).concat(token.digest()), Bytes.EMPTY);
              rows.add(CHILD_COUNTS.concat(parent), 1);
            });
  }

  void replace(Token before, Token after) {
    expiryKey(before).ifPresent(rows::remove);
    write(after);
  }

  void remove(Token token) {
    rows.removeCounted(TOKENS.concat(token.digest()), sizeKey(token.identity().name()));
    expiryKey(token).ifPresent(rows::remove);
    token
        .parent()
        .ifPresent(
            parent -> {
              rows.remove(CHILDREN.concat(parent).concat(token.digest()));
              rows.add(CHILD_COUNTS.concat(parent), -1);
            });
  }

  /** Removes every token, except those that are only in the pending writes. */
  void removeCommitted() {
    rows.removeCommitted(ALL);
  }

  private void write(Token token) {
    Bytes row = TokenCodec.write(new ByteWriter(), token).toBytes();
    rows.putCounted(TOKENS.concat(token.digest()), row, sizeKey(token.identity().name()));
    expiryKey(token).ifPresent(key -> rows.put(key, Bytes.EMPTY));
  }

  private static Optional<Bytes> expiryKey(Token token) {
    return token.expiry().map(at -> EXPIRIES.concat(Rows.u64(at)).concat(token.digest()));
  }

  private static Bytes sizeKey(String principal) {
    return SIZES.concat(Bytes.utf8(principal));
  }
}
