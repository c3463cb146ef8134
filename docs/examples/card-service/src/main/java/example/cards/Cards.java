// SPDX-License-Identifier: Apache-2.0
package example.cards;

import static example.cards.Refusal.Reason.CONFLICT;
import static example.cards.Refusal.Reason.INVALID;
import static example.cards.Refusal.Reason.NOT_FOUND;
import static example.cards.Refusal.require;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Page;
import io.pawl.core.Pair;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The tables and transactions of the service. Callers supply times and new tokens, so that a
/// simulated run can be repeated.
///
/// @param batchSize how many cards one transaction of a sweep removes
record Cards(Database database, int batchSize) {
  private static final Codec<CardNumber> NUMBER =
      Codec.UTF_8.map(CardNumber::digits, CardNumber::new);

  /// The merchants that can use the service. Only the keys matter.
  static final Table<UUID, String> MERCHANTS = Table.of("merchant", Codec.UUID, Codec.UTF_8);

  /// The deleted merchants whose cards have yet to be removed. Only the keys matter.
  static final Table<UUID, String> DELETED = Table.of("deleted-merchant", Codec.UUID, Codec.UTF_8);

  /// By merchant and token.
  static final Table<Pair<UUID, UUID>, Card> CARDS =
      Table.of("card", Codec.pair(Codec.UUID, Codec.UUID), Codec.record(Card.class));

  /// The unique index: each card's token, by merchant and number. Pawl encrypts keys too.
  static final Table<Pair<UUID, CardNumber>, UUID> BY_NUMBER =
      Table.of("card-by-number", Codec.pair(Codec.UUID, NUMBER), Codec.UUID);

  /// Each card's merchant, by its expiry and its token.
  static final Table<Pair<Instant, UUID>, UUID> BY_EXPIRY =
      Table.of("card-by-expiry", Codec.pair(Codec.INSTANT, Codec.UUID), Codec.UUID);

  void addMerchant(UUID merchant) {
    database.run(tx -> {
      boolean isBeingDeleted = tx.get(DELETED, merchant).isPresent();
      require(!isBeingDeleted, CONFLICT, "The merchant is still being deleted. Retry later.");
      tx.put(MERCHANTS, merchant, "");
    });
  }

  /// Returns the merchant's card with this number, and adds it if there is none.
  Card tokenize(UUID merchant, CardNumber number, Instant expiresAt, UUID newToken) {
    return database.transact(tx -> {
      require(number.digits().matches("[0-9]{12,19}"), INVALID, "Send 12 to 19 digits.");
      requireMerchant(tx, merchant);
      Optional<UUID> token = tx.get(BY_NUMBER, Pair.of(merchant, number));
      if (token.isPresent()) {
        return find(tx, merchant, token.get());
      }
      Card card = Card.create(newToken, number, expiresAt);
      put(tx, merchant, card);
      return card;
    });
  }

  Card get(UUID merchant, UUID token) {
    return database.transact(tx -> {
      requireMerchant(tx, merchant);
      return find(tx, merchant, token);
    });
  }

  /// Returns a page of the merchant's cards, in the order of their tokens.
  List<Card> list(UUID merchant, Optional<UUID> after, int limit) {
    KeyRange<UUID> all = KeyRange.all();
    KeyRange<UUID> tokens = after.map(all::after).orElse(all);
    return database.transact(tx -> {
      require(limit >= 1 && limit <= 1000, INVALID, "Set a limit from 1 to 1000.");
      requireMerchant(tx, merchant);
      Page<?, Card> page = tx.scan(CARDS, KeyRange.withFirst(merchant, tokens), limit);
      return page.rows().stream().map(Row::value).toList();
    });
  }

  /// Changes a card's expiry, if the card is still at the version that the caller has seen.
  Card renew(UUID merchant, UUID token, long version, Instant expiresAt) {
    return database.transact(tx -> {
      requireMerchant(tx, merchant);
      Card card = find(tx, merchant, token);
      require(card.version() == version, CONFLICT, "The card has changed. Read it again.");
      Card renewed = card.renewedUntil(expiresAt);
      remove(tx, merchant, card);
      put(tx, merchant, renewed);
      return renewed;
    });
  }

  /// Makes the merchant's cards inaccessible at once. [#purgeBatch] then removes them.
  void deleteMerchant(UUID merchant) {
    database.run(tx -> {
      if (tx.remove(MERCHANTS, merchant)) {
        tx.put(DELETED, merchant, "");
      }
    });
  }

  /// Removes some cards of a deleted merchant, and returns whether there may be more.
  boolean purgeBatch() {
    return database.transact(tx -> {
      List<Row<UUID, String>> deleted = tx.scan(DELETED, KeyRange.all(), 1).rows();
      if (deleted.isEmpty()) {
        return false;
      }
      UUID merchant = deleted.get(0).key();
      Page<?, Card> page = tx.scan(CARDS, KeyRange.withFirst(merchant), batchSize);
      page.rows().forEach(row -> remove(tx, merchant, row.value()));
      if (page.next().isEmpty()) {
        tx.remove(DELETED, merchant);
      }
      return true;
    });
  }

  /// Removes some expired cards, and returns whether there may be more.
  boolean expireBatch(Instant now) {
    Pair<Instant, UUID> firstUnexpired = Pair.of(now, new UUID(0, 0));
    KeyRange<Pair<Instant, UUID>> expired =
        KeyRange.<Pair<Instant, UUID>>all().before(firstUnexpired);
    return database.transact(tx -> {
      Page<Pair<Instant, UUID>, UUID> page = tx.scan(BY_EXPIRY, expired, batchSize);
      for (Row<Pair<Instant, UUID>, UUID> row : page.rows()) {
        UUID merchant = row.value();
        remove(tx, merchant, find(tx, merchant, row.key().second()));
      }
      return page.next().isPresent();
    });
  }

  /// This read also makes the transaction conflict with a concurrent deletion of the merchant.
  private static void requireMerchant(Transaction tx, UUID merchant) {
    require(tx.get(MERCHANTS, merchant).isPresent(), NOT_FOUND, "Unknown merchant. Add it first.");
  }

  private static Card find(Transaction tx, UUID merchant, UUID token) {
    return tx.get(CARDS, Pair.of(merchant, token))
        .orElseThrow(() -> new Refusal(NOT_FOUND, "Unknown token. Tokenize the card again."));
  }

  private static void put(Transaction tx, UUID merchant, Card card) {
    tx.put(CARDS, Pair.of(merchant, card.token()), card);
    tx.put(BY_NUMBER, Pair.of(merchant, card.number()), card.token());
    tx.put(BY_EXPIRY, Pair.of(card.expiresAt(), card.token()), merchant);
  }

  private static void remove(Transaction tx, UUID merchant, Card card) {
    tx.remove(CARDS, Pair.of(merchant, card.token()));
    tx.remove(BY_NUMBER, Pair.of(merchant, card.number()));
    tx.remove(BY_EXPIRY, Pair.of(card.expiresAt(), card.token()));
  }
}
