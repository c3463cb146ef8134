// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.Ledger.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.CheckedConsumer;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Database;
import io.pawl.core.Ledger;
import io.pawl.core.simulation.SimulatedCluster.Outcome;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Code that blocks overlaps with other code, and cannot hang a run.
@Execution(ExecutionMode.CONCURRENT)
final class BlockingCallsTest {
  private final Simulation simulation = Simulation.of(3);

  @Test
  void blocking_calls_that_start_together_both_read_before_either_writes() {
    List<Optional<String>> seen = new ArrayList<>();
    CheckedConsumer<Database, ?> readThenWrite =
        db -> {
          seen.add(db.readStale(view -> view.get(ENTRIES, "key")));
          write(db);
        };

    Scenarios.drive(
        simulation,
        cluster -> {
          cluster.start(readThenWrite);
          cluster.start(readThenWrite);
        });

    assertThat(seen).containsExactly(Optional.empty(), Optional.empty());
  }

  @Test
  void a_function_sees_the_variables_of_its_callers_thread() {
    ThreadLocal<String> tenant = new ThreadLocal<>();

    simulation.run(
        Scenarios.of("a", "b", "c"),
        (db, name) -> {
          tenant.set(name);
          return db.read(view -> tenant.get());
        },
        (cluster, attempts) ->
            assertThat(attempts)
                .map(it -> it.value().orElseThrow())
                .containsExactly("a", "b", "c"));
  }

  @Test
  void an_interrupt_in_one_action_does_not_reach_a_later_one() {
    Scenarios.drive(
        simulation,
        cluster -> {
          for (int round = 0; round < 4; round++) {
            cluster.start(_ -> Thread.currentThread().interrupt());

            assertThat(cluster.await(cluster.start(BlockingCallsTest::write)))
                .isEqualTo(Outcome.SUCCEEDED);
          }
        });
  }

  @Test
  void a_listener_that_blocks_holds_up_nothing_else_and_its_thread_ends_with_the_run() {
    CompletableFuture<Thread> listener = new CompletableFuture<>();

    Scenarios.drive(
        simulation,
        cluster -> {
          cluster
              .database()
              .watch(
                  view -> true,
                  result -> {
                    listener.complete(Thread.currentThread());
                    cluster.await(new CompletableFuture<>());
                  });
          cluster.await(listener);
          assertThat(cluster.await(cluster.start(BlockingCallsTest::write)))
              .isEqualTo(Outcome.SUCCEEDED);
        });

    Deadline.await(() -> !listener.join().isAlive());
  }

  @Test
  void a_synchronous_service_manages_its_keys_as_on_a_real_node() {
    Scenarios.drive(simulation, cluster -> replaceKeys(cluster.database()));
    try (TestDatabase real = TestDatabase.start()) {
      replaceKeys(real.database());
    }
  }

  private static void replaceKeys(Database database) {
    long first = database.keys().active(Purpose.STORAGE);
    assertThatThrownBy(() -> database.keys().retire(first))
        .isInstanceOf(Fault.class)
        .hasStackTraceContaining("replaceKeys");

    long second = database.keys().rotate(Purpose.STORAGE);
    database.keys().retire(first);
    assertThat(database.keys().active(Purpose.STORAGE)).isEqualTo(second);

    database.keys().rekey();
    assertThat(database.keys().active(Purpose.STORAGE)).isNotIn(first, second);
  }

  @Test
  void joining_a_future_fails_with_advice() {
    assertFails("Use cluster.await", cluster -> cluster.start(db -> db.async().members().join()));
  }

  @Test
  void asynchronous_code_in_place_of_blocking_code_fails_with_advice() {
    assertFails("Use startAsync", cluster -> cluster.start(db -> Ledger.put(db, "key", "value")));
    assertThatThrownBy(() ->
            Scenarios.drive(simulation.setUp(db -> Ledger.put(db, "key", "value")), cluster -> {}))
        .hasMessageContaining("Use setUpAsync");
    assertThatThrownBy(
            () -> simulation.run(Scenarios.of("key"), Ledger::get, (cluster, attempts) -> {}))
        .hasMessageContaining("Use runAsync");
  }

  @Test
  void waiting_for_the_lock_of_a_blocked_call_fails_with_advice() {
    assertFails(
        "hold no lock",
        cluster -> {
          cluster.start(this::writeUnderLock);
          cluster.start(this::writeUnderLock);
        });
  }

  @Test
  void a_call_from_a_thread_of_the_application_fails_with_advice() {
    assertFails(
        "from its own thread",
        cluster -> {
          Database database = cluster.database();
          Thread own = new Thread(new FutureTask<>(() -> write(database), true));
          own.start();
          Uninterruptibles.joinUninterruptibly(own);
        });
  }

  @Test
  void endless_retries_on_a_crashed_node_fail_with_advice() {
    assertThatThrownBy(() ->
            Scenarios.drive(
                Simulation.of(1),
                cluster -> {
                  Database crashed = cluster.database();
                  cluster.await(
                      cluster.inject(new Incident(Incident.Kind.CRASH, 1, Duration.ZERO)));
                  retryForever(crashed);
                }))
        .hasMessageContaining("Limit its retries");
  }

  private static void retryForever(Database database) {
    Ledger.put(database, "key", "value").whenComplete((done, thrown) -> retryForever(database));
  }

  private synchronized void writeUnderLock(Database database) {
    write(database);
  }

  private static void write(Database database) {
    database.run(tx -> tx.put(ENTRIES, "key", "value"));
  }

  private void assertFails(String advice, Consumer<SimulatedCluster> test) {
    assertThatThrownBy(() -> Scenarios.drive(simulation, test))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(advice, "Timeline");
  }
}
