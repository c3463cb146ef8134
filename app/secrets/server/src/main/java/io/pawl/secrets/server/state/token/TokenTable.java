// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TableEdits;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Person;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tokens, encoded by {@link TokenCodec}, and their indexes. A token that is no longer valid stays
 * here until it has no children, and is then swept.
 *
 * <pre>
 * "!token|" digest 32                             the token
 * "!token-bytes|" principal                       u64, the size of the principal's tokens. A role's
 *                                                 includes those of its people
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

  private static final Bytes TOKENS = Bytes.utf8("!token|");
  private static final Bytes SIZES = Bytes.utf8("!token-bytes|");
  private static final Bytes CHILDREN = Bytes.utf8("!token-child|");
  private static final Bytes CHILD_COUNTS = Bytes.utf8("!token-children|");
  private static final Bytes EXPIRIES = Bytes.utf8("!token-expiry|");

  private TokenTable() {}

  public static List<TableSpec> tables() {
    return List.of(
        new TableSpec(TOKENS, TokenTable::decode),
        TableSpec.ofNumbers(SIZES).withSecretKeys(),
        TableSpec.ofNumbers(CHILD_COUNTS),
        TableSpec.index(CHILDREN),
        TableSpec.index(EXPIRIES));
  }

  /** The token with this digest, unless it or an ancestor has expired or been revoked. */
  public static Optional<Token> valid(State state, Bytes digest, long at) {
    return stored(state, digest).filter(token -> isValid(state, token, at));
  }

  public static boolean isValid(State state, Token token, long at) {
    return !token.isExpiredAt(at)
        && token.spec().login().map(it -> isEnabled(state, it)).orElse(true)
        && token.parent().map(parent -> valid(state, parent, at).isPresent()).orElse(true);
  }

  /**
   * When a token stops working unless it is renewed: the earliest expiry in its chain of parents.
   */
  public static Optional<Long> effectiveExpiry(State state, Token token) {
    Optional<Long> inherited =
        token.parent().flatMap(it -> stored(state, it)).flatMap(it -> effectiveExpiry(state, it));
    return inherited.filter(at -> at < token.expiresAt()).or(token::expiry);
  }

  /** Whether a token can serve another request. */
  public static boolean isUsable(State state, Token token, long at) {
    return !token.isUsedUp() && isValid(state, token, at);
  }

  static boolean isEnabled(State state, TokenSpec.Login login) {
    return MountTable.get(state, login.mountPath(), login.mountId()).isPresent();
  }

  /** The token with this digest, valid or not. */
  public static Optional<Token> stored(State state, Bytes digest) {
    return state.get(TOKENS.concat(digest), in -> TokenCodec.readToken(digest, in));
  }

  /**
   * Lists tokens in digest order, valid or not.
   *
   * @param after an exclusive lower bound for the digests, of any length
   */
  public static StatePage<Token> list(State state, Bytes after, int limit) {
    return state.page(TOKENS, Rows.successor(TOKENS.concat(after)), limit, TokenTable::decode);
  }

  /**
   * The token with this accessor, valid or not. An accessor is a prefix of the digest, so this
   * scans.
   */
  public static Optional<Token> withAccessor(State state, String accessor) {
    return Token.isAccessor(accessor)
        ? list(state, Bytes.ofHex(accessor), 1).items().stream()
            .filter(token -> token.accessor().equals(accessor))
            .findFirst()
        : Optional.empty();
  }

  /** The principals with a prefix that {@linkplain #hasAny have any token}. Scans the store. */
  public static Stream<String> principals(State state, String prefix) {
    return state.names(sizeKey(prefix)).map(rest -> prefix + rest);
  }

  /** All tokens, valid or not. Scans the store. */
  public static Stream<Token> all(State state) {
    return state.all(TOKENS, TokenTable::decode);
  }

  /** The digests of expired or revoked tokens and their descendants, children first. */
  static List<Bytes> obsolete(State state, long now, int limit) {
    Set<Bytes> batch = new LinkedHashSet<>();
    List<Bytes> due = state.page(EXPIRIES, EXPIRIES, limit, (key, row) -> key).items();
    due.stream()
        .takeWhile(key -> Rows.number(key.prefix(Long.BYTES)) <= now)
        .forEach(key -> addChildrenFirst(state, key.suffix(Long.BYTES), batch, limit));
    return List.copyOf(batch);
  }

  private static void addChildrenFirst(State state, Bytes digest, Set<Bytes> batch, int limit) {
    int room = limit - batch.size();
    if (room > 0 && hasChildren(state, digest)) {
      Bytes prefix = CHILDREN.concat(digest);
      state
          .page(prefix, prefix, room, (child, row) -> child)
          .items()
          .forEach(child -> addChildrenFirst(state, child, batch, limit));
    }
    if (batch.size() < limit) {
      batch.add(digest);
    }
  }

  static boolean hasChildren(State state, Bytes digest) {
    return state.counter(CHILD_COUNTS.concat(digest)) > 0;
  }

  /** The length of a token's chain of parents, including itself. */
  static int depth(State state, Token token) {
    return 1
        + token.parent().flatMap(it -> stored(state, it)).map(it -> depth(state, it)).orElse(0);
  }

  /** Whether any stored token, valid or not, acts for this principal. */
  public static boolean hasAny(State state, String principal) {
    return bytesOf(state, principal) > 0;
  }

  static long bytesOf(State state, String principal) {
    return state.counter(sizeKey(principal));
  }

  /** A person may take as much as their role has left, so that none can lock the others out. */
  static long limitOf(State state, Identity identity) {
    long ofRole = identity.person().map(person -> bytesOf(state, person.role())).orElse(0L);
    return Math.max(0, MAX_BYTES_PER_PRINCIPAL - ofRole);
  }

  static void add(CommandTransaction tx, Token token) {
    write(tx, token);
    countInRole(tx, token, 1);
    if (token.parent().isPresent()) {
      Bytes parent = token.parent().get();
      tx.put(CHILDREN.concat(parent).concat(token.digest()), Bytes.EMPTY);
      tx.add(CHILD_COUNTS.concat(parent), 1);
    }
  }

  static void replace(CommandTransaction tx, Token before, Token after) {
    expiryKey(before).ifPresent(tx::remove);
    write(tx, after);
  }

  static void remove(CommandTransaction tx, Token token) {
    countInRole(tx, token, -1);
    TableEdits.removeCounted(tx, TOKENS.concat(token.digest()), sizeKey(token.identity().name()));
    expiryKey(token).ifPresent(tx::remove);
    if (token.parent().isPresent()) {
      Bytes parent = token.parent().get();
      tx.remove(CHILDREN.concat(parent).concat(token.digest()));
      tx.add(CHILD_COUNTS.concat(parent), -1);
    }
  }

  private static void countInRole(CommandTransaction tx, Token token, long sign) {
    Optional<Person> person = token.identity().person();
    if (person.isPresent()) {
      Bytes key = TOKENS.concat(token.digest());
      tx.add(
          sizeKey(person.get().role()), sign * (key.length() + tx.get(key).orElseThrow().length()));
    }
  }

  private static void write(CommandTransaction tx, Token token) {
    Bytes row = TokenCodec.write(new ByteWriter(), token).toBytes();
    TableEdits.putCounted(tx, TOKENS.concat(token.digest()), row, sizeKey(token.identity().name()));
    expiryKey(token).ifPresent(key -> tx.put(key, Bytes.EMPTY));
  }

  private static Optional<Bytes> expiryKey(Token token) {
    return token.expiry().map(at -> EXPIRIES.concat(Rows.u64(at)).concat(token.digest()));
  }

  private static Bytes sizeKey(String principal) {
    return SIZES.concat(Bytes.utf8(principal));
  }

  private static Token decode(Bytes digest, Bytes row) {
    return Rows.parse(row, in -> TokenCodec.readToken(digest, in));
  }
}
