// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.core.internal.node.lifecycle.Simulation.Action;
import io.pawl.core.internal.node.lifecycle.Simulation.Kind;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;

/**
 * Runs the production lifecycle on one to five simulated nodes, with crashes after any effect,
 * partitions, lost and damaged disks, and an operator who recovers at the wrong moments.
 */
final class LifecycleProperties {

  @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
  void two_clusters_never_both_serve_nothing_is_lost_and_the_advice_works(
      @ForAll("sizes") int size, @ForAll("schedules") List<Action> schedule) {
    Simulation simulation = new Simulation(size, /* hasFencing= */ true);

    schedule.forEach(simulation::perform);
    Statistics.label("a peer was asked for a promise")
        .collect(simulation.promiseRequests() > 0)
        .coverage(checker -> checker.check(true).percentage(percent -> percent > 5));

    simulation.settle();
  }

  @Example
  void without_fencing_the_simulation_finds_a_split() {
    assertThat(schedules().sampleStream().limit(10_000).anyMatch(LifecycleProperties::splits))
        .isTrue();
  }

  /** The others never see the removal of n4, and commit a write under the old configuration. */
  @Example
  void a_recovery_during_a_membership_change_counts_the_old_members_too() {
    Simulation simulation = new Simulation(5, /* hasFencing= */ true);

    simulation.perform(new Action(Kind.REMOVE, 4));
    simulation.perform(new Action(Kind.PARTITION, 0, 0b00011, 0));
    simulation.perform(new Action(Kind.ELECT, 2));
    simulation.perform(new Action(Kind.WRITE, 2));
    simulation.perform(new Action(Kind.CORRUPT_LOG, 2));
    simulation.perform(new Action(Kind.RECOVER_APART, 0, 0b00111, Simulation.TO_COMPLETION));

    assertThat(simulation.promiseRequests()).isEqualTo(2);
    simulation.settle();
  }

  private static boolean splits(List<Action> schedule) {
    Simulation simulation = new Simulation(3, /* hasFencing= */ false);
    AssertionError failure =
        catchThrowableOfType(
            AssertionError.class,
            () -> {
              schedule.forEach(simulation::perform);
              simulation.settle();
            });
    return failure != null && String.valueOf(failure.getMessage()).contains(SimulatedRaft.SPLIT);
  }

  @Provide
  Arbitrary<Integer> sizes() {
    return Arbitraries.of(1, 2, 3, 4, 5);
  }

  /** Half of the schedules damage no disk, so that they must settle without {@code --force}. */
  @Provide
  Arbitrary<List<Action>> schedules() {
    return Arbitraries.oneOf(schedules(/* damage= */ 0), schedules(/* damage= */ 1));
  }

  private static Arbitrary<List<Action>> schedules(int damage) {
    return actions(damage).list().ofMaxSize(80).withSizeDistribution(RandomDistribution.uniform());
  }

  private static Arbitrary<Action> actions(int damage) {
    Arbitrary<Kind> kinds =
        Arbitraries.frequency(
            Tuple.of(10, Kind.POLL),
            Tuple.of(6, Kind.ELECT),
            Tuple.of(6, Kind.WRITE),
            Tuple.of(12, Kind.RESUME),
            Tuple.of(4, Kind.CRASH),
            Tuple.of(4, Kind.RESTART_ALL),
            Tuple.of(2, Kind.PARTITION),
            Tuple.of(2, Kind.HEAL),
            Tuple.of(2, Kind.MOVE_DISK),
            Tuple.of(1, Kind.TOGGLE_KEK),
            Tuple.of(1, Kind.INITIALIZE),
            Tuple.of(1, Kind.REMOVE),
            Tuple.of(4, Kind.RECOVER),
            Tuple.of(12, Kind.RECOVER_APART),
            Tuple.of(damage, Kind.LOSE_DISK),
            Tuple.of(damage, Kind.CORRUPT_STORE),
            Tuple.of(damage, Kind.CORRUPT_LOG),
            Tuple.of(damage, Kind.LOSE_VOTE));
    Arbitrary<Integer> subsets = Arbitraries.of(IntStream.range(0, 32).boxed().toList());
    return Combinators.combine(
            kinds,
            Arbitraries.of(0, 1, 2, 3, 4),
            Arbitraries.oneOf(Arbitraries.just(Simulation.EVERYONE), subsets),
            Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.just(Simulation.TO_COMPLETION)),
                Tuple.of(1, Arbitraries.integers().between(0, 8))))
        .as(Action::new);
  }
}
