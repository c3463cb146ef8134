// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.AsyncDatabase;
import io.pawl.core.Codec;
import io.pawl.core.KeyRange;
import io.pawl.core.Table;
import io.pawl.core.simulation.Scenario;
import io.pawl.core.simulation.Simulation;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Simulates a service that returns futures, unlike the notebook.
final class AsyncTicketsTest {
  record Tickets(AsyncDatabase database) {
    static final Table<Long, String> HOLDERS = Table.of("holder", Codec.LONG, Codec.UTF_8);

    CompletableFuture<Long> issueTo(String guest) {
      return database.transact(tx -> {
        long number = tx.count(HOLDERS, KeyRange.all());
        tx.put(HOLDERS, number, guest);
        return number;
      });
    }
  }

  @Property(tries = 20)
  void no_ticket_is_issued_twice(@ForAll("guests") Scenario<String> guests) {
    Simulation.of(3)
        .setUpAsync(db -> new Tickets(db.async()).issueTo("the host"))
        .runAsync(
            guests,
            (db, guest) -> new Tickets(db.async()).issueTo(guest),
            (cluster, attempts) ->
                assertThat(attempts)
                    .flatMap(attempt -> attempt.value().stream().toList())
                    .doesNotHaveDuplicates());
  }

  @Provide
  Arbitrary<Scenario<String>> guests() {
    return Scenario.of(Arbitraries.of("Alice", "Bob"));
  }
}
