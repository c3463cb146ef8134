// SPDX-License-Identifier: Apache-2.0
package example.cards;

import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Removes cards in the background, on every node at once. It needs no lock, because each batch
/// selects its cards in the transaction that removes them. After a failure, the next run continues.
@Component
class Sweeper {
  private final Cards cards;
  private final ApplicationAvailability availability;

  Sweeper(Cards cards, ApplicationAvailability availability) {
    this.cards = cards;
    this.availability = availability;
  }

  @Scheduled(fixedDelayString = "${cards.sweep-interval}")
  void expireCards() {
    repeat(() -> cards.expireBatch(Instant.now()));
  }

  @Scheduled(fixedDelayString = "${cards.sweep-interval}")
  void purgeDeletedMerchants() {
    repeat(cards::purgeBatch);
  }

  /// Runs only between startup and shutdown, so that a long sweep delays neither.
  private void repeat(BooleanSupplier batch) {
    boolean hasMore = true;
    while (hasMore && availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC) {
      hasMore = batch.getAsBoolean();
    }
  }
}
