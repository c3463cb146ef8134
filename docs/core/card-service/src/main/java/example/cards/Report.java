// SPDX-License-Identifier: Apache-2.0
package example.cards;

import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Page;
import io.pawl.core.Pair;
import io.pawl.core.Row;
import io.pawl.core.View;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The totals of one moment, however many cards are added or removed while they are counted. */
record Report(long merchants, long cards, long renewedCards) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  static CompletableFuture<Report> read(Database database, int pageSize) {
    return database.read(TIMEOUT, view -> of(view, pageSize));
  }

  private static Report of(View view, int pageSize) {
    long cards = 0;
    long renewed = 0;
    Optional<KeyRange<Pair<UUID, UUID>>> rest = Optional.of(KeyRange.all());
    while (rest.isPresent()) {
      Page<Pair<UUID, UUID>, Card> page = view.scan(Cards.CARDS, rest.get(), pageSize);
      cards += page.rows().size();
      renewed += page.rows().stream().map(Row::value).filter(card -> card.version() > 1).count();
      rest = page.next();
    }
    return new Report(view.count(Cards.MERCHANTS, KeyRange.all()), cards, renewed);
  }
}
