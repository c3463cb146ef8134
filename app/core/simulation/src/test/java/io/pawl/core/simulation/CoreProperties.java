// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Ledger;
import io.pawl.core.simulation.SimulatedCluster.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/// Pawl's guarantees, for any application.
final class CoreProperties {
  @Property(tries = 30, seed = "1")
  void transactions_are_strictly_serializable_under_all_incidents(
      @ForAll("scenarios") Scenario<List<Program>> scenario,
      @ForAll @IntRange(min = 1, max = 5) int members) {
    SerialModel.check(scenario, members);
  }

  @Property(tries = 300)
  @Tag("faults")
  void the_same_holds_for_many_more_scenarios(
      @ForAll("scenarios") Scenario<List<Program>> scenario,
      @ForAll @IntRange(min = 1, max = 5) int members) {
    SerialModel.check(scenario, members);
  }

  @Provide
  Arbitrary<Scenario<List<Program>>> scenarios() {
    return SerialModel.scenarios();
  }

  @Property(tries = 3)
  void a_scenario_determines_the_timeline(@ForAll("scenarios") Scenario<List<Program>> scenario) {
    assertThat(SerialModel.check(scenario, 3)).isEqualTo(SerialModel.check(scenario, 3));
  }

  @Property(tries = 10, seed = "1")
  void a_member_that_installs_a_snapshot_keeps_no_removed_row(@ForAll long seed) {
    removeARowDuringAPartition(seed);
  }

  /// The other members take snapshots, which often purge the removal from their logs. The
  /// simulation then checks that all members have the same rows.
  static void removeARowDuringAPartition(long seed) {
    Simulation.of(3)
        .setUpAsync(db -> Ledger.put(db, "key", "value"))
        .drive(
            Scenarios.withoutPauses(
                new Scenario<>(seed, List.of(new Scenario.Step<>(List.of(), "remove")))),
            (cluster, action) -> {
              cluster.await(cluster.after(Duration.ofSeconds(1)));
              cluster.inject(new Incident(Incident.Kind.PARTITION, 3, Duration.ofSeconds(20)));
              cluster.await(cluster.after(Duration.ofSeconds(1)));
              for (int call = 0; call < 5; call++) {
                cluster.startAsync(db -> db.async().run(tx -> tx.remove(Ledger.ENTRIES, "key")));
              }
              cluster.await(cluster.after(Duration.ofSeconds(10)));
              cluster.inject(new Incident(Incident.Kind.SNAPSHOT, 1, Duration.ZERO));
              cluster.inject(new Incident(Incident.Kind.SNAPSHOT, 2, Duration.ZERO));
            });
  }

  @Property(tries = 20, seed = "1")
  void a_retirement_that_has_destroyed_its_key_is_never_reported_as_without_effect(
      @ForAll long seed, @ForAll @IntRange(max = 100) int delayMillis) {
    Simulation.of(3)
        .drive(
            new Scenario<>(seed, List.of(new Scenario.Step<>(List.of(), "retire"))),
            (cluster, action) -> {
              long old = cluster.call(db -> db.async().keys().active(Purpose.STORAGE));
              cluster.call(db -> db.async().keys().rotate(Purpose.STORAGE));
              CompletableFuture<Outcome> retirement =
                  cluster.startAsync(db -> db.async().keys().retire(old));
              cluster.await(cluster.after(Duration.ofMillis(delayMillis)));
              cluster.await(
                  cluster.inject(new Incident(Incident.Kind.CRASH, 1, Duration.ofSeconds(1))));

              Outcome outcome = cluster.await(retirement);
              if (cluster.call(db -> db.async().keys().list()).stream()
                  .noneMatch(it -> it.id() == old)) {
                assertThat(outcome).isIn(Outcome.SUCCEEDED, Outcome.IN_DOUBT);
              }
            });
  }
}
