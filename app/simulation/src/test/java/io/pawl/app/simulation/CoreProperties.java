// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import io.pawl.app.replica.Ledger;
import io.pawl.app.simulation.SimulatedCluster.Outcome;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.log.Result;
import io.pawl.domain.registry.Register;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.Registration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** The core's guarantees, for an application without the secret store. */
final class CoreProperties {
  /** A write, which the next action may overlap. */
  record Write(Bytes key, Bytes value, boolean isAwaited) {}

  @Property(tries = 30)
  void acknowledged_writes_take_effect_once_and_failed_ones_never(
      @ForAll("scenarios") Scenario<Write> scenario,
      @ForAll @IntRange(min = 1, max = 5) int members) {
    check(scenario, members);
  }

  @Property(tries = 500)
  @Tag("faults")
  void the_same_holds_for_many_more_scenarios(
      @ForAll("scenarios") Scenario<Write> scenario,
      @ForAll @IntRange(min = 1, max = 5) int members) {
    check(scenario, members);
  }

  private static void check(Scenario<Write> scenario, int members) {
    ListMultimap<Outcome, Write> writes = ArrayListMultimap.create();

    Simulation.of(Ledger.CATALOG, members)
        .run(
            scenario,
            (cluster, write) -> {
              CompletableFuture<?> ended =
                  put(cluster, write).thenAccept(outcome -> writes.put(outcome, write));
              cluster.await(write.isAwaited() ? ended : completedFuture(null));
            },
            cluster ->
                verify(cluster, writes.get(Outcome.SUCCEEDED), writes.get(Outcome.IN_DOUBT)));
  }

  private static CompletableFuture<Outcome> put(SimulatedCluster cluster, Write write) {
    return cluster.start(
        db ->
            db.write(
                cipher ->
                    new Ledger.Put(cipher.encrypt(Ledger.ENTRIES, write.key(), write.value()))));
  }

  private static void verify(SimulatedCluster cluster, List<Write> succeeded, List<Write> inDoubt) {
    long effects = cluster.call(db -> db.read(view -> view.state().counter(Ledger.WRITES)));
    assertThat(effects)
        .isBetween((long) succeeded.size(), (long) succeeded.size() + inDoubt.size());
    for (Write write : succeeded) {
      Bytes stored =
          cluster.call(db -> db.read(view -> view.get(Ledger.ENTRIES, write.key()))).orElseThrow();
      assertThat(Iterables.concat(succeeded, inDoubt))
          .anyMatch(it -> it.key().equals(write.key()) && it.value().equals(stored));
    }
  }

  @Provide
  Arbitrary<Scenario<Write>> scenarios() {
    return Scenario.of(
        Combinators.combine(
                CoreArbitraries.rowKeys(),
                CoreArbitraries.plaintexts(),
                Arbitraries.of(true, false))
            .as(Write::new));
  }

  @Property(tries = 5)
  void a_scenario_determines_the_timeline(@ForAll("scenarios") Scenario<Write> scenario) {
    assertThat(timelineOf(scenario)).isEqualTo(timelineOf(scenario));
  }

  private static List<String> timelineOf(Scenario<Write> scenario) {
    List<String> timeline = new ArrayList<>();
    Simulation.of(Ledger.CATALOG, 3)
        .run(scenario, CoreProperties::put, cluster -> timeline.addAll(cluster.timeline()));
    return timeline;
  }

  @Example
  void generated_registrations_provoke_every_outcome() {
    Set<String> outcomes = new HashSet<>();

    Simulation.of(Ledger.CATALOG, 1)
        .run(
            new Scenario<>(0, List.of(new Scenario.Step<>(List.of(), "registrations"))),
            (cluster, action) -> {
              DekId key = cluster.call(db -> db.keys().active(Purpose.STORAGE));
              List<Registration> all =
                  CoreArbitraries.registrations(key).allValues().orElseThrow().toList();
              // In the second round, each one is a retry or too late.
              Iterables.concat(all, all).forEach(it -> outcomes.add(register(cluster, it)));
            });

    assertThat(outcomes)
        .containsExactlyInAnyOrder(
            "INSERTED", "ADVANCED", "REPLAYED", "SLOT_TAKEN", "EPOCH_ROLLBACK", "WRITER_CLONED");
  }

  private static String register(SimulatedCluster cluster, Registration registration) {
    try {
      Result.Done done = cluster.call(db -> db.write(cipher -> new Register(registration)));
      return done.registration().orElseThrow().effect().name();
    } catch (Fault refusal) {
      return refusal.sentinel().name();
    }
  }
}
