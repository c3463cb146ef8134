// SPDX-License-Identifier: Apache-2.0
package example.cards;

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
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Runs overlapping calls on three simulated members, through crashes and partitions.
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
              finishSweeps(new Cards(cluster.database(), BATCH_SIZE));
              assertNoCardIsLeftBehind(cluster);
              assertIndexesMatchCards(cluster);
              assertAcknowledgedCardsAreKept(cluster, attempts);
              assertOneRenewalWinsEachVersion(attempts);
              assertThat(cluster.await(Report.read(cluster.database())).cards())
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

  /// Gives one merchant more cards than a batch removes.
  private void addMerchantsAndCards(Cards cards) {
    cards.addMerchant(KEPT);
    cards.addMerchant(DELETABLE);
    NUMBERS.forEach(number -> cards.tokenize(DELETABLE, number, FUTURE, newToken()));
  }

  /// Returns the card that the action has acknowledged, or null if there is none.
  private Card perform(Cards cards, Action action) {
    switch (action.kind()) {
      case TOKENIZE -> {
        CardNumber number = NUMBERS.get(action.card());
        return cards.tokenize(action.merchant(), number, action.expiresAt(), newToken());
      }
      case RENEW -> {
        return renewFirstCard(cards, action.merchant());
      }
      case EXPIRE -> cards.expireBatch(NOW);
      case DELETE_MERCHANT -> cards.deleteMerchant(DELETABLE);
      case PURGE -> cards.purgeBatch();
      case ADD_MERCHANT -> cards.addMerchant(DELETABLE);
    }
    return null;
  }

  private UUID newToken() {
    return new UUID(1, ++tokensIssued);
  }

  /// Returns the card that the caller expects, so that two winners report the same one.
  private static Card renewFirstCard(Cards cards, UUID merchant) {
    List<Card> page = cards.list(merchant, Optional.empty(), 1);
    if (page.isEmpty()) {
      return null;
    }
    Card seen = page.getFirst();
    cards.renew(merchant, seen.token(), seen.version(), FUTURE);
    return seen.renewedUntil(FUTURE);
  }

  private static void finishSweeps(Cards cards) {
    boolean hasMore = true;
    while (hasMore) {
      hasMore = cards.purgeBatch() || cards.expireBatch(NOW);
    }
  }

  private static void assertNoCardIsLeftBehind(SimulatedCluster cluster) {
    List<UUID> merchants = rows(cluster, Cards.MERCHANTS).stream().map(Row::key).toList();
    assertThat(rows(cluster, Cards.CARDS))
        .as("Cards after the sweeps")
        .allMatch(row -> merchants.contains(row.key().first()), "has a merchant")
        .allMatch(row -> row.value().expiresAt().equals(FUTURE), "has not expired");
  }

  /// Two cards with one number would need two index rows with one key, so this also finds those.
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
    return cluster.database().read(view -> view.scan(table, KeyRange.all()));
  }
}
