// SPDX-License-Identifier: Apache-2.0
package example.cards;

import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.View;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// The totals of one moment, however many cards are added or removed while they are counted.
record Report(long merchants, long cards, long renewedCards) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /// Counts on one of Pawl's threads. The JVM does not preempt a virtual thread, so minutes of
  /// counting on the request's own thread would hold up other requests.
  static CompletableFuture<Report> read(Database database) {
    return database.withTimeout(TIMEOUT).async().read(Report::of);
  }

  private static Report of(View view) {
    return new Report(
        view.count(Cards.MERCHANTS, KeyRange.all()),
        view.count(Cards.CARDS, KeyRange.all()),
        view.stream(Cards.CARDS, KeyRange.all()).filter(row -> row.value().version() > 1).count());
  }
}
