// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.simulation;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.google.common.reflect.Reflection;
import io.pawl.app.replica.Ledger;
import io.pawl.app.replica.jobs.Job;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.Peers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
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

/**
 * Shows that the simulation finds bugs in commands, jobs and tests, and that its failures shrink.
 * {@link CoreControlsTest} plants bugs in the core itself.
 */
final class PlantedBugsProperties {
  private static final int MAX_SHRUNK_SIZE = 3;
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Scenario<String> ONE_STEP =
      new Scenario<>(0, List.of(new Scenario.Step<>(List.of(), "the action")));

  private static final Catalog CATALOG =
      Ledger.catalogWith(
          schema -> {
            schema.command(0x81, in -> new Stamp());
            schema.command(0x82, in -> new FirstOnly());
            schema.command(0x83, in -> new NotANumber());
          });

  private final Simulation simulation = Simulation.of(CATALOG, 3);

  private record Stamp() implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      tx.add(Ledger.WRITES, System.nanoTime());
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0x81);
    }
  }

  /** Passes its local trial unless another has been applied, so only a race exposes it. */
  private record FirstOnly() implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      checkState(tx.counter(Ledger.WRITES) == 0, "A bug.");
      tx.add(Ledger.WRITES, 1);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0x82);
    }
  }

  @Property(seed = "2", shrinking = ShrinkingMode.FULL)
  @PerProperty(Diverges.class)
  void a_command_that_reads_the_clock(@ForAll("scenarios") Scenario<String> scenario) {
    simulation.run(
        scenario, (cluster, any) -> cluster.attempt(db -> db.write(cipher -> new Stamp())));
  }

  @Property(seed = "2", shrinking = ShrinkingMode.FULL)
  @PerProperty(CannotStart.class)
  void a_retirement_that_ignores_the_members_logs(@ForAll("scenarios") Scenario<String> scenario) {
    withNeedsKey(false)
        .run(scenario, (cluster, value) -> cluster.attempt(db -> Ledger.put(db, "key", value)));
  }

  @Provide
  Arbitrary<Scenario<String>> scenarios() {
    return Scenario.of(Arbitraries.of("a", "b"));
  }

  static final class Diverges extends FailsInFewSteps {
    Diverges() {
      super("has diverged: it applied [Stamp] differently");
    }
  }

  static final class CannotStart extends FailsInFewSteps {
    CannotStart() {
      super("could not restart");
    }
  }

  private abstract static class FailsInFewSteps implements PerProperty.Lifecycle {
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
      return result.mapToSuccessful();
    }
  }

  @Example
  void a_command_that_throws_only_in_a_race() {
    assertFinds(
        "halted at entry",
        cluster -> {
          cluster.start(db -> db.write(cipher -> new FirstOnly()));
          cluster.start(db -> db.write(cipher -> new FirstOnly()));
        });
  }

  /** Twice, because a run that ends after one encryption must not affect the next. */
  @Example
  void a_command_that_the_catalog_lacks() {
    for (int run = 0; run < 2; run++) {
      assertFinds(
          "Declare it in a slice",
          cluster ->
              cluster.start(
                  db ->
                      db.write(
                          cipher -> new Undeclared(cipher.encrypt(Ledger.ENTRIES, KEY, KEY)))));
    }
  }

  private record Undeclared(Ciphertext entry) implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0xff);
    }
  }

  @Example
  void a_job_that_throws() {
    Job cannotPlan =
        (state, now) -> {
          throw new IllegalStateException("A bug.");
        };
    Job failsLater =
        (state, now) -> Stream.of(propose -> failedFuture(new IllegalStateException("A bug.")));
    for (Job job : List.of(cannotPlan, failsLater)) {
      Simulation withJob =
          simulation.onStart(
              node -> node.repeat(node.replica().onLeader(Duration.ofSeconds(1), job)));

      assertThatThrownBy(() -> withJob.run(ONE_STEP, (cluster, any) -> {}))
          .hasMessageContainingAll("A bug.", "Timeline");
    }
  }

  @Example
  void a_test_that_joins_a_future() {
    assertFinds("Use cluster.await", cluster -> cluster.anyNode().database().members().join());
  }

  @Example
  void a_failure_that_verification_does_not_wait_for() {
    assertThatThrownBy(
            () ->
                simulation.run(
                    ONE_STEP,
                    (cluster, any) -> {},
                    cluster -> cluster.start(db -> db.read(view -> fail("Too late.")))))
        .hasMessageContaining("Too late.");
  }

  @Example
  void a_key_that_can_never_be_retired() {
    assertThatThrownBy(
            () ->
                withNeedsKey(true)
                    .run(
                        ONE_STEP,
                        (cluster, any) -> cluster.call(db -> db.keys().rotate(Purpose.STORAGE))))
        .hasMessageContaining("KEY_IN_LOG");
  }

  /** The member has applied the command, so only a replay of its log decodes it again. */
  @Example
  void a_decoder_that_stops_working() {
    AtomicBoolean isBroken = new AtomicBoolean();
    Catalog catalog =
        Ledger.catalogWith(
            schema ->
                schema.command(
                    0x82,
                    in -> {
                      in.require(!isBroken.get(), "A bug.");
                      return new FirstOnly();
                    }));

    assertThatThrownBy(
            () ->
                Simulation.of(catalog, 1)
                    .run(
                        ONE_STEP,
                        (cluster, any) -> {
                          cluster.call(db -> db.write(cipher -> new FirstOnly()));
                          isBroken.set(true);
                        }))
        .hasMessageContainingAll("n1 halted at entry", "without its store");
  }

  @Example
  void a_row_that_its_table_cannot_decode() {
    assertFinds(
        "cannot decode its row",
        cluster -> cluster.call(db -> db.write(cipher -> new NotANumber())));
  }

  private record NotANumber() implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      tx.put(Ledger.WRITES, KEY);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0x83);
    }
  }

  /** A cluster whose members give the same response, whatever their logs need. */
  private Simulation withNeedsKey(boolean response) {
    return simulation.withPeers(
        peers ->
            Reflection.newProxy(
                Peers.class,
                (proxy, method, arguments) ->
                    method.getName().equals("needsKey")
                        ? completedFuture(response)
                        : method.invoke(peers, arguments)));
  }

  private void assertFinds(String problem, Consumer<SimulatedCluster> action) {
    assertThatThrownBy(() -> simulation.run(ONE_STEP, (cluster, any) -> action.accept(cluster)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(problem, "test  the action");
  }
}
