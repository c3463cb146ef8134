// SPDX-License-Identifier: Apache-2.0
package example.cards;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.KeyRange;
import io.pawl.core.Pair;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.simulation.Scenario;
import io.pawl.core.simulation.SimulatedCluster;
import io.pawl.core.simulation.Simulation;
import io.pawl.core.simulation.Simulation.Attempt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Runs overlapping calls on three simulated members, through crashes and partitions. */
class CardsTest {
  private static final int BATCH_SIZE = 2;
  private static final UUID KEPT = new UUID(0, 1);
  private static final UUID DELETABLE = new UUID(0, 2);
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final Instant PAST = NOW.minusSeconds(1);
  private static final Instant FUTURE = NOW.plusSeconds(1);
  private static final List<CardNumber> NUMBERS =
      List.of(
          new CardNumber("4111111111111111"),
          new CardNumber("4242424242424242"),
          new CardNumber("5555555555554444"));

  enum Kind {
    TOKENIZE,
    RENEW,
    EXPIRE,
    DELETE_MERCHANT,
    PURGE,
    ADD_MERCHANT
  }

  record Action(Kind kind, UUID merchant, int card, Instant expiresAt) {}

  private long tokensIssued;

  @Property(tries = 100)
  void no_card_is_lost_duplicated_or_left_behind(@ForAll("actions") Scenario<Action> actions) {
    tokensIssued = 0;
    Simulation.of(3)
        .setUp(db -> addMerchantsAndCards(new Cards(db, BATCH_SIZE)))
        .expecting(Refusal.class)
        .run(
            actions,
            (db, action) -> perform(new Cards(db, BATCH_SIZE), action),
            (cluster, attempts) -> {
              finishSweeps(cluster);
              assertNoCardIsLeftBehind(cluster);
              assertIndexesMatchCards(cluster);
              assertAcknowledgedCardsAreKept(cluster, attempts);
              assertOneRenewalWinsEachVersion(attempts);
              assertThat(cluster.call(Report::read).cards())
                  .isEqualTo(rows(cluster, Cards.CARDS).size());
            });
  }

  @Provide
  Arbitrary<Scenario<Action>> actions() {
    return Scenario.of(
        Combinators.combine(
                Arbitraries.of(Kind.class),
                Arbitraries.of(KEPT, DELETABLE),
                Arbitraries.integers().between(0, NUMBERS.size() - 1),
                Arbitraries.of(FUTURE, PAST))
            .as(Action::new));
  }

  /** Gives one merchant more cards than a batch removes. */
  private CompletableFuture<?> addMerchantsAndCards(Cards cards) {
    CompletableFuture<?> done =
        cards.addMerchant(KEPT).thenCompose(added -> cards.addMerchant(DELETABLE));
    for (CardNumber number : NUMBERS) {
      done = done.thenCompose(previous -> cards.tokenize(DELETABLE, number, FUTURE, newToken()));
    }
    return done;
  }

  /** Completes with the card that the action has acknowledged, if any. */
  private CompletableFuture<Card> perform(Cards cards, Action action) {
    CardNumber number = NUMBERS.get(action.card());
    return switch (action.kind()) {
      case TOKENIZE -> cards.tokenize(action.merchant(), number, action.expiresAt(), newToken());
      case RENEW -> renewFirstCard(cards, action.merchant());
      case EXPIRE -> cards.expireBatch(NOW).thenApply(hasMore -> null);
      case DELETE_MERCHANT -> cards.deleteMerchant(DELETABLE).thenApply(done -> null);
      case PURGE -> cards.purgeBatch().thenApply(hasMore -> null);
      case ADD_MERCHANT -> cards.addMerchant(DELETABLE).thenApply(done -> null);
    };
  }

  private UUID newToken() {
    return new UUID(1, ++tokensIssued);
  }

  private static CompletableFuture<Card> renewFirstCard(Cards cards, UUID merchant) {
    return cards
        .list(merchant, Optional.empty(), 1)
        .thenCompose(
            page -> page.isEmpty() ? completedFuture(null) : renew(cards, merchant, page.get(0)));
  }

  /** Completes with the card that the caller expects, so that two winners report the same one. */
  private static CompletableFuture<Card> renew(Cards cards, UUID merchant, Card seen) {
    return cards
        .renew(merchant, seen.token(), seen.version(), FUTURE)
        .thenApply(renewed -> seen.renewedUntil(FUTURE));
  }

  private static void finishSweeps(SimulatedCluster cluster) {
    boolean hasMore = true;
    while (hasMore) {
      hasMore =
          cluster.call(db -> new Cards(db, BATCH_SIZE).purgeBatch())
              || cluster.call(db -> new Cards(db, BATCH_SIZE).expireBatch(NOW));
    }
  }

  private static void assertNoCardIsLeftBehind(SimulatedCluster cluster) {
    List<UUID> merchants = rows(cluster, Cards.MERCHANTS).stream().map(Row::key).toList();
    assertThat(rows(cluster, Cards.CARDS))
        .as("Cards after the sweeps")
        .allMatch(row -> merchants.contains(row.key().first()), "has a merchant")
        .allMatch(row -> row.value().expiresAt().equals(FUTURE), "has not expired");
  }

  /** Two cards with one number would need two index rows with one key, so this also finds those. */
  private static void assertIndexesMatchCards(SimulatedCluster cluster) {
    List<Row<Pair<UUID, UUID>, Card>> cards = rows(cluster, Cards.CARDS);
    assertThat(cards)
        .map(row -> new Row<>(Pair.of(row.key().first(), row.value().number()), row.key().second()))
        .containsExactlyInAnyOrderElementsOf(rows(cluster, Cards.BY_NUMBER));
    assertThat(cards)
        .map(row -> new Row<>(Pair.of(FUTURE, row.key().second()), row.key().first()))
        .containsExactlyInAnyOrderElementsOf(rows(cluster, Cards.BY_EXPIRY));
  }

  private static void assertAcknowledgedCardsAreKept(
      SimulatedCluster cluster, List<Attempt<Action, Card>> attempts) {
    assertThat(attempts)
        .filteredOn(attempt -> attempt.action().merchant().equals(KEPT))
        .flatMap(attempt -> attempt.value().stream().toList())
        .filteredOn(card -> card.expiresAt().equals(FUTURE))
        .map(Card::token)
        .as("Acknowledged tokens")
        .isSubsetOf(rows(cluster, Cards.CARDS).stream().map(row -> row.key().second()).toList());
  }

  private static void assertOneRenewalWinsEachVersion(List<Attempt<Action, Card>> attempts) {
    assertThat(attempts)
        .filteredOn(attempt -> attempt.action().kind() == Kind.RENEW)
        .flatMap(attempt -> attempt.value().stream().toList())
        .as("Successful renewals")
        .doesNotHaveDuplicates();
  }

  private static <K, V> List<Row<K, V>> rows(SimulatedCluster cluster, Table<K, V> table) {
    return cluster.call(db -> db.transact(tx -> tx.scan(table, KeyRange.all())));
  }
}
