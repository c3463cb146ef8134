// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.google.common.reflect.Reflection;
import io.pawl.core.Codec;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Database;
import io.pawl.core.Ledger;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.ports.peers.Peers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

/// Shows that the simulation finds bugs in applications, jobs and tests, and that its failures
/// shrink. [CoreControlsTest] plants bugs in Pawl itself.
final class PlantedBugsProperties {
  private static final int MAX_SHRUNK_SIZE = 3;
  private static final Table<String, Integer> STOCK = Table.of("stock", Codec.UTF_8, Codec.INTEGER);
  private static final Scenario<String> ONE_STEP =
      new Scenario<>(0, List.of(new Scenario.Step<>(List.of(), "the action")));

  private final Simulation simulation = Simulation.of(3);

  /// Follows the documented pattern, which must overlap the calls without being asked to.
  @Property(tries = 20, seed = "2", shrinking = ShrinkingMode.FULL)
  @PerProperty(Oversells.class)
  void a_check_and_an_update_in_separate_transactions(
      @ForAll("scenarios") Scenario<String> buyers) {
    sellOneTicket(
        buyers,
        db ->
            db.async()
                .transact(PlantedBugsProperties::stockAfterSale)
                .thenCompose(left -> db.async().run(tx -> tx.put(STOCK, "ticket", left))));
  }

  @Property(tries = 5, seed = "2")
  void one_transaction_fixes_that_race(@ForAll("scenarios") Scenario<String> buyers) {
    sellOneTicket(buyers, db -> db.async().run(tx -> tx.put(STOCK, "ticket", stockAfterSale(tx))));
  }

  private static int stockAfterSale(Transaction tx) {
    int stock = tx.get(STOCK, "ticket").orElseThrow();
    checkState(stock > 0, "Sold out.");
    return stock - 1;
  }

  private void sellOneTicket(
      Scenario<String> buyers, Function<Database, CompletableFuture<?>> sell) {
    simulation
        .setUpAsync(db -> db.async().run(tx -> tx.put(STOCK, "ticket", 1)))
        .expecting(IllegalStateException.class)
        .runAsync(
            buyers,
            (db, buyer) -> sell.apply(db),
            (cluster, attempts) ->
                assertThat(attempts)
                    .as("Tickets sold")
                    .filteredOn(it -> it.outcome() == SimulatedCluster.Outcome.SUCCEEDED)
                    .hasSizeLessThan(2));
  }

  @Property(seed = "2", shrinking = ShrinkingMode.FULL)
  @PerProperty(CannotStart.class)
  void a_retirement_that_ignores_the_members_logs(@ForAll("scenarios") Scenario<String> scenario) {
    withNeedsKey(false)
        .runAsync(scenario, (db, value) -> Ledger.put(db, "key", value), (cluster, attempts) -> {});
  }

  @Provide
  Arbitrary<Scenario<String>> scenarios() {
    return Scenario.of(Arbitraries.of("a", "b"));
  }

  static final class Oversells extends FailsInFewSteps {
    Oversells() {
      super("Tickets sold");
    }
  }

  static final class CannotStart extends FailsInFewSteps {
    CannotStart() {
      super("could not restart");
    }
  }

  abstract static class FailsInFewSteps implements PerProperty.Lifecycle {
    private final String message;

    FailsInFewSteps(String message) {
      this.message = message;
    }

    @Override
    public void onSuccess() {
      throw new AssertionError("The simulation has missed the bug.");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      assertThat(result.throwable().orElseThrow()).hasMessageContainingAll(message, "Timeline");
      Scenario<?> shrunk = (Scenario<?>) result.falsifiedParameters().orElseThrow().get(0);
      assertThat(shrunk.steps()).hasSizeLessThanOrEqualTo(MAX_SHRUNK_SIZE);
      assertThat(shrunk.steps().stream().flatMap(step -> step.incidents().stream()))
          .hasSizeLessThanOrEqualTo(MAX_SHRUNK_SIZE);
      assertThat(new Seed(shrunk.seed()).traits()).as("Needless reruns or idle times").isZero();
      return result.mapToSuccessful();
    }
  }

  /// Twice, because a run that ends after one encryption must not affect the next.
  @Example
  void a_function_that_throws_an_unexpected_exception() {
    for (int run = 0; run < 2; run++) {
      assertFinds(
          "NoSuchElementException",
          cluster ->
              cluster.startAsync(db ->
                  Ledger.put(db, "key", "value")
                      .thenCompose(
                          done -> db.async().transact(PlantedBugsProperties::stockAfterSale))));
    }
  }

  @Example
  void a_listener_that_throws() {
    assertFinds(
        "A watch has ended with",
        cluster -> {
          cluster.database().watch(view -> true, result -> fail("A bug."));
        });
  }

  @Example
  void a_codec_that_rejects_a_value() {
    assertFinds(
        "CODEC_FAILED", cluster -> cluster.startAsync(db -> Ledger.put(db, "key", "\ud800")));
  }

  @Example
  void a_job_that_throws() {
    Job cannotPlan =
        (state, now) -> {
          throw new IllegalStateException("A bug.");
        };
    Job failsLater =
        (state, now) ->
            Stream.of(context -> context.await(failedFuture(new IllegalStateException("A bug."))));
    for (Job job : List.of(cannotPlan, failsLater)) {
      Simulation withJob =
          simulation.onStart(
              node -> node.repeat(node.replica().onLeader(Duration.ofSeconds(1), job)));

      assertThatThrownBy(() -> withJob.drive(ONE_STEP, (cluster, any) -> {}))
          .hasMessageContainingAll("A bug.", "Timeline");
    }
  }

  @Example
  void a_failure_that_verification_does_not_wait_for() {
    assertThatThrownBy(() ->
            simulation.drive(
                ONE_STEP,
                (cluster, any) -> {},
                cluster -> cluster.startAsync(db -> db.async().transact(tx -> fail("Too late.")))))
        .hasMessageContaining("Too late.");
  }

  @Example
  void a_key_that_can_never_be_retired() {
    assertThatThrownBy(() ->
            withNeedsKey(true)
                .drive(
                    ONE_STEP,
                    (cluster, any) -> cluster.call(db -> db.async().keys().rotate(Purpose.RAFT))))
        .hasMessageContaining("KEY_IN_LOG");
  }

  /// A cluster whose members give the same response, whatever their logs need.
  private Simulation withNeedsKey(boolean response) {
    return simulation.withPeers(peers ->
        Reflection.newProxy(
            Peers.class,
            (proxy, method, arguments) ->
                method.getName().equals("needsKey")
                    ? completedFuture(response)
                    : method.invoke(peers, arguments)));
  }

  private void assertFinds(String problem, Consumer<SimulatedCluster> action) {
    assertThatThrownBy(() -> simulation.drive(ONE_STEP, (cluster, any) -> action.accept(cluster)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(problem, "test  the action");
  }
}
