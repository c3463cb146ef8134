// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.Ledger.ENTRIES;
import static io.pawl.core.simulation.SimulatedCluster.Outcome.IN_DOUBT;
import static io.pawl.core.simulation.SimulatedCluster.Outcome.REFUSED;
import static io.pawl.core.simulation.SimulatedCluster.Outcome.SUCCEEDED;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.pawl.core.CheckedConsumer;
import io.pawl.core.Database;
import io.pawl.core.Ledger;
import io.pawl.core.Transaction;
import io.pawl.core.simulation.Simulation.Attempt;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What [Simulation#run] tells a test about each call.
final class AttemptTest {
  private final Simulation simulation =
      Simulation.of(1).setUpAsync(db -> Ledger.put(db, "key", "draft"));

  @Test
  void the_values_show_which_compare_and_set_has_won() {
    simulation.runAsync(
        Scenarios.of("a", "b", "c"),
        (db, text) -> db.async().transact(tx -> replaceDraft(tx, text)),
        (cluster, attempts) -> {
          Optional<String> stored =
              cluster.call(db -> db.async().transact(tx -> tx.get(ENTRIES, "key")));
          assertThat(attempts)
              .filteredOn(attempt -> attempt.value().orElseThrow())
              .map(Attempt::action)
              .containsExactly(stored.orElseThrow());
        });
  }

  @Test
  void a_call_that_returns_nothing_or_fails_has_no_value() {
    simulation
        .expecting(NoSuchElementException.class)
        .runAsync(
            Scenarios.of("key", "missing"),
            (db, key) ->
                db.async().run(tx -> tx.put(ENTRIES, "copy", tx.get(ENTRIES, key).orElseThrow())),
            (cluster, attempts) ->
                assertThat(attempts)
                    .map(attempt -> tuple(attempt.outcome(), attempt.value()))
                    .containsExactly(
                        tuple(SUCCEEDED, Optional.empty()), tuple(REFUSED, Optional.empty())));
  }

  @Test
  void the_expected_exception_of_a_blocking_call_is_a_refusal() {
    simulation
        .expecting(NoSuchElementException.class)
        .runAsync(
            Scenarios.of("missing"),
            (db, key) -> completedFuture(db.read(view -> view.get(ENTRIES, key).orElseThrow())),
            (cluster, attempts) -> assertThat(attempts.get(0).outcome()).isEqualTo(REFUSED));
  }

  @Test
  void an_expected_exception_that_wraps_an_unknown_outcome_leaves_the_call_in_doubt() {
    Incident loss = new Incident(Incident.Kind.LOST_ACKNOWLEDGMENT, 1, Duration.ZERO);

    simulation
        .expecting(IOException.class)
        .run(
            new Scenario<>(0, List.of(new Scenario.Step<>(List.of(loss), "text"))),
            (db, text) -> {
              try {
                return db.transact(tx -> replaceDraft(tx, text));
              } catch (Fault fault) {
                throw new IOException(fault);
              }
            },
            (cluster, attempts) -> assertThat(attempts.get(0).outcome()).isEqualTo(IN_DOUBT));
  }

  @Test
  void an_unexpected_wrapper_of_a_fault_points_to_expecting() {
    assertThatThrownBy(() ->
            simulation.run(
                Scenarios.of("text"),
                (_, _) -> {
                  throw new IOException(LogError.NO_LEADER.fault("An outage."));
                },
                (_, _) -> {}))
        .hasMessageContainingAll("An outage.", "add .expecting(IOException.class)");
  }

  @Test
  void a_fault_that_fails_the_run_says_why_expecting_does_not_help() {
    Simulation lenient = simulation.expecting(Fault.class);
    CheckedConsumer<Database, RuntimeException> unencodable =
        db -> db.run(tx -> tx.put(ENTRIES, "key", "\ud800"));

    assertThatThrownBy(() -> Scenarios.drive(lenient, cluster -> cluster.start(unencodable)))
        .hasMessageContainingAll("CODEC_FAILED", ".expecting cannot accept it");
    assertThatThrownBy(
            () -> Scenarios.drive(lenient, cluster -> unencodable.accept(cluster.database())))
        .hasMessageContainingAll("CODEC_FAILED", ".expecting does not apply", "cluster.start");
  }

  private static boolean replaceDraft(Transaction tx, String text) {
    boolean isDraft = tx.get(ENTRIES, "key").orElseThrow().equals("draft");
    if (isDraft) {
      tx.put(ENTRIES, "key", text);
    }
    return isDraft;
  }
}
