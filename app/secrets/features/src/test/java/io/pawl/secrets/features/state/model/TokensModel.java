// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.model.Rejection.require;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import io.pawl.secrets.server.state.AccessRefusal;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Specifies tokens. It has no indexes, and derives the expected ones from the tokens. */
final class TokensModel {
  static final int MAX_DEPTH = 16;

  private static final long NEVER = Long.MAX_VALUE;
  private static final long LAST_USE_MILLIS = 60_000;

  private final SortedMap<Bytes, Entry> tokens = new TreeMap<>();
  private final MountsModel mounts;

  /** A token as it was created, and what has happened to it since. */
  private static final class Entry {
    final Token created;
    long expiresAt;
    long uses;
    boolean revoked;

    Entry(Token created) {
      this.created = created;
      this.expiresAt = created.expiresAt();
    }

    boolean isUsedUp() {
      return created.spec().maxUses() != 0 && uses >= created.spec().maxUses();
    }

    Token asStored() {
      return new Token(
          created.digest(),
          created.spec(),
          created.parent(),
          created.createdAt(),
          revoked ? 0 : expiresAt,
          uses);
    }
  }

  TokensModel(MountsModel mounts) {
    this.mounts = mounts;
  }

  /** The digests of the stored tokens, valid or not. */
  List<Bytes> digests() {
    return List.copyOf(tokens.keySet());
  }

  boolean hasAny(String principal) {
    return tokens.values().stream()
        .anyMatch(entry -> entry.created.identity().name().equals(principal));
  }

  boolean isValid(Bytes digest, long at) {
    Entry entry = tokens.get(digest);
    if (entry == null || !isAlive(entry, at)) {
      return false;
    }
    if (!lineage(entry).stream().allMatch(ancestor -> isAlive(ancestor, at))) {
      Coverage.record(Scenario.INVALID_ANCESTOR);
      return false;
    }
    return true;
  }

  private boolean isAlive(Entry entry, long at) {
    if (at >= entry.expiresAt) {
      Coverage.record(Scenario.EXPIRED_TOKEN);
      return false;
    }
    if (entry.created.spec().login().filter(this::isDisabled).isPresent()) {
      Coverage.record(Scenario.LOGIN_METHOD_DISABLED);
      return false;
    }
    return !entry.revoked;
  }

  private boolean isDisabled(TokenSpec.Login login) {
    return mounts.get(login.mountPath()).filter(mount -> mount.id() == login.mountId()).isEmpty();
  }

  /** A token and its ancestors. A parent is never removed before its children. */
  private List<Entry> lineage(Entry entry) {
    List<Entry> lineage = new ArrayList<>(List.of(entry));
    entry.created.parent().ifPresent(parent -> lineage.addAll(lineage(get(parent))));
    return lineage;
  }

  private Entry get(Bytes digest) {
    return requireNonNull(tokens.get(digest));
  }

  private boolean hasChildren(Bytes digest) {
    return tokens.values().stream()
        .anyMatch(entry -> entry.created.parent().equals(Optional.of(digest)));
  }

  void change(TokenChange change) throws Rejection {
    if (change instanceof TokenChange.Create create) {
      create(create.token());
    } else if (change instanceof TokenChange.Renew renew) {
      renew(renew);
    } else if (change instanceof TokenChange.Use use) {
      use(use);
    } else if (change instanceof TokenChange.Revoke revoke) {
      revoke(revoke.digest());
    } else if (change instanceof TokenChange.Sweep sweep) {
      sweep.digests().forEach(digest -> sweep(digest, sweep.at()));
    } else {
      throw new AssertionError("Add a rule to the model for " + change.getClass());
    }
    Coverage.record(change.getClass());
  }

  void create(Token token) throws Rejection {
    long now = token.createdAt();
    Entry entry = new Entry(token);
    require(!tokens.containsKey(token.digest()), AccessRefusal.TOKEN_EXISTS);
    require(isAlive(entry, now), AccessRefusal.TOKEN_INVALID);
    require(token.parent().stream().allMatch(it -> isValid(it, now)), AccessRefusal.TOKEN_INVALID);
    require(lineage(entry).size() <= MAX_DEPTH, AccessRefusal.TOKEN_TOO_DEEP, MAX_DEPTH);
    tokens.put(token.digest(), entry);
  }

  private void renew(TokenChange.Renew renew) throws Rejection {
    require(isValid(renew.digest(), renew.at()), AccessRefusal.TOKEN_INVALID);
    Entry entry = get(renew.digest());
    Lifetime lifetime = entry.created.spec().lifetime();
    require(lifetime.renewable(), AccessRefusal.TOKEN_NOT_RENEWABLE);
    if (entry.isUsedUp()) {
      return;
    }
    long requested = renew.increment() == 0 ? lifetime.ttl() : renew.increment();
    entry.expiresAt = renew.at() + (lifetime.period() == 0 ? requested : lifetime.period());
    long latest = lifetime.maxTtl() == 0 ? NEVER : entry.created.createdAt() + lifetime.maxTtl();
    if (entry.expiresAt > latest) {
      Coverage.record(Scenario.RENEWAL_CAPPED);
      entry.expiresAt = latest;
    }
  }

  private void use(TokenChange.Use use) throws Rejection {
    require(isValid(use.digest(), use.at()), AccessRefusal.TOKEN_INVALID);
    Entry entry = get(use.digest());
    require(!entry.isUsedUp(), AccessRefusal.TOKEN_INVALID);
    entry.uses++;
    if (entry.isUsedUp()) {
      Coverage.record(Scenario.LAST_USE);
      entry.expiresAt = Math.min(entry.expiresAt, use.at() + LAST_USE_MILLIS);
    }
  }

  private void revoke(Bytes digest) {
    if (hasChildren(digest)) {
      get(digest).revoked = true;
    } else {
      tokens.remove(digest);
    }
  }

  private void sweep(Bytes digest, long at) {
    if (tokens.containsKey(digest) && !isValid(digest, at) && !hasChildren(digest)) {
      Coverage.record(Scenario.TOKEN_SWEPT);
      tokens.remove(digest);
    }
  }

  void clear() {
    tokens.clear();
  }

  void verify(OrderedBytes rows) {
    List<Token> expected = tokens.values().stream().map(Entry::asStored).toList();
    assertThat(TokenTable.list(CATALOG.state(rows), Bytes.EMPTY, StatePage.MAX_ITEMS).items())
        .as("tokens")
        .isEqualTo(expected);

    Map<Bytes, Bytes> stored = Tables.rows(rows, "!token");
    Map<Bytes, Bytes> indexes = new HashMap<>();
    Map<Bytes, Long> counters = new HashMap<>();
    for (Token token : expected) {
      Bytes key = key("!token|", token.digest());
      long size = (long) key.length() + requireNonNull(stored.remove(key)).length();
      Bytes principal = Bytes.utf8(token.spec().identity().name());
      counters.merge(key("!token-bytes|", principal), size, Long::sum);
      if (token.expiresAt() != NEVER) {
        Bytes expiry = Bytes.wrap(Longs.toByteArray(token.expiresAt()));
        indexes.put(key("!token-expiry|", expiry.concat(token.digest())), Bytes.EMPTY);
      }
      if (token.parent().isPresent()) {
        Bytes parent = token.parent().get();
        indexes.put(key("!token-child|", parent.concat(token.digest())), Bytes.EMPTY);
        counters.merge(key("!token-children|", parent), 1L, Long::sum);
      }
    }
    indexes.putAll(Maps.transformValues(counters, count -> Bytes.wrap(Longs.toByteArray(count))));
    assertThat(stored).as("token indexes").isEqualTo(indexes);
  }

  private static Bytes key(String table, Bytes suffix) {
    return Bytes.utf8(table).concat(suffix);
  }
}
