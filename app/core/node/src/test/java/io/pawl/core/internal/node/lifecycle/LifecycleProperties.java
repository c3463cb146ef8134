// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.core.internal.node.lifecycle.Action.Kind;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

/// Runs the production lifecycle on one to five simulated nodes, with crashes after any effect,
/// partitions, slow responses, lost and damaged disks, and an operator who makes mistakes.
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

  @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
  void no_mistake_deletes_an_acknowledged_write_or_lets_two_clusters_serve_under_one_id(
      @ForAll("sizes") int size, @ForAll("mistakes") List<Action> schedule) {
    Simulation simulation = Simulation.withDatabaseId(size);

    schedule.forEach(simulation::perform);

    simulation.settle();
  }

  @Example
  void without_the_check_of_the_directory_the_simulation_finds_a_deletion() {
    assertThat(mistakes().sampleStream().limit(50_000).anyMatch(LifecycleProperties::deletes))
        .isTrue();
  }

  @Example
  void without_fencing_the_simulation_finds_a_split() {
    assertThat(schedules().sampleStream().limit(10_000).anyMatch(LifecycleProperties::splits))
        .isTrue();
  }

  /// The recovered member is damaged before it is confirmed, so only the old one has the writes.
  @Example
  void a_forced_recovery_keeps_the_members_that_it_has_not_read() {
    Simulation simulation = Simulation.withDatabaseId(1);

    simulation.perform(new Action(Kind.LOSE_VOTE, 0));
    simulation.perform(new Action(Kind.RECOVER, 0));
    simulation.perform(new Action(Kind.CORRUPT_LOG, 0));

    simulation.settle();
  }

  /// The others never see the removal of n4, and commit a write under the old configuration.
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

  /// The recovery succeeds on n0's mount point, and n0's volume then makes a promise for it.
  @Example
  void an_earlier_member_of_a_node_cannot_vouch_for_that_nodes_recovery() {
    Simulation simulation = Simulation.withDatabaseId(3);

    simulation.perform(new Action(Kind.ELECT, 1));
    simulation.perform(new Action(Kind.WRONG_PATH, 0));
    simulation.perform(new Action(Kind.REMOVE, 0));
    simulation.perform(new Action(Kind.POLL, 0));
    simulation.perform(new Action(Kind.POLL, 0));
    simulation.perform(new Action(Kind.POLL, 1));
    simulation.perform(new Action(Kind.WRONG_PATH, 1));
    recoverAndWrite(simulation, 0);

    simulation.settle();
  }

  /// As above, but the second recoverer's log lacks both of n0's members.
  @Example
  void a_removed_member_cannot_vouch_for_its_successors_recovery() {
    Simulation simulation = Simulation.withDatabaseId(5);

    simulation.perform(new Action(Kind.ELECT, 1));
    simulation.perform(new Action(Kind.WRONG_PATH, 0));
    simulation.perform(new Action(Kind.REMOVE, 0));
    simulation.perform(new Action(Kind.WRITE, 1));
    simulation.perform(new Action(Kind.WRITE, 1));
    simulation.perform(new Action(Kind.POLL, 0));
    simulation.perform(new Action(Kind.POLL, 0));
    simulation.perform(new Action(Kind.WRITE, 1, 0b00011, Simulation.TO_COMPLETION));
    simulation.perform(new Action(Kind.CRASH, 1));
    simulation.perform(new Action(Kind.CRASH, 4));
    recoverAndWrite(simulation, 0);
    simulation.perform(new Action(Kind.LATE_MOUNT, 0));
    simulation.perform(new Action(Kind.CRASH, 0));
    simulation.perform(new Action(Kind.RESUME, 0));
    simulation.perform(new Action(Kind.RESUME, 4));
    recoverAndWrite(simulation, 4);

    simulation.settle();
  }

  private static void recoverAndWrite(Simulation simulation, int node) {
    Stream.of(Kind.RECOVER, Kind.ELECT, Kind.WRITE)
        .forEach(kind -> simulation.perform(new Action(kind, node)));
  }

  private static boolean deletes(List<Action> schedule) {
    Simulation simulation = Simulation.withDatabaseId(3);
    simulation.disableDirectoryChecks();
    return fails(simulation, schedule, Simulation.DELETED);
  }

  private static boolean splits(List<Action> schedule) {
    return fails(new Simulation(3, /* hasFencing= */ false), schedule, SimulatedRaft.SPLIT);
  }

  private static boolean fails(Simulation simulation, List<Action> schedule, String message) {
    AssertionError failure =
        catchThrowableOfType(
            AssertionError.class,
            () -> {
              schedule.forEach(simulation::perform);
              simulation.settle();
            });
    return failure != null && String.valueOf(failure.getMessage()).contains(message);
  }

  @Provide
  Arbitrary<Integer> sizes() {
    return Arbitraries.of(1, 2, 3, 4, 5);
  }

  /// Half of the schedules damage no disk, so that they must settle without `--force`.
  @Provide
  Arbitrary<List<Action>> schedules() {
    return Arbitraries.oneOf(
        schedulesOf(faults(/* damage= */ 0)), schedulesOf(faults(/* damage= */ 1)));
  }

  /// Mixes an operator's mistakes with the faults, and with enough progress for them to matter.
  @Provide
  Arbitrary<List<Action>> mistakes() {
    Arbitrary<Kind> mistakes =
        Arbitraries.frequency(
            Tuple.of(3, Kind.WRONG_PATH),
            Tuple.of(3, Kind.LATE_MOUNT),
            Tuple.of(1, Kind.LOSE_VOLUMES),
            Tuple.of(2, Kind.WRONG_PEERS),
            Tuple.of(1, Kind.CREATE_IF_EMPTY),
            Tuple.of(2, Kind.CREATE_AND_ADOPT),
            Tuple.of(6, Kind.FOLLOW_ADVICE),
            Tuple.of(1, Kind.FORCE_WHILE_SLOW),
            Tuple.of(1, Kind.ROLL_OUT_WITHOUT_VOLUMES),
            Tuple.of(1, Kind.RETURN_AFTER_RECOVERY));
    Arbitrary<Kind> progress = Arbitraries.of(Kind.POLL, Kind.POLL, Kind.ELECT, Kind.WRITE);
    return schedulesOf(
        Arbitraries.frequencyOf(
            Tuple.of(1, mistakes), Tuple.of(1, faults(/* damage= */ 1)), Tuple.of(2, progress)));
  }

  private static Arbitrary<List<Action>> schedulesOf(Arbitrary<Kind> kinds) {
    return actions(kinds).list().ofMaxSize(80).withSizeDistribution(RandomDistribution.uniform());
  }

  private static Arbitrary<Kind> faults(int damage) {
    return Arbitraries.frequency(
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
        Tuple.of(1, Kind.REMOVE),
        Tuple.of(4, Kind.RECOVER),
        Tuple.of(12, Kind.RECOVER_APART),
        Tuple.of(damage, Kind.LOSE_DISK),
        Tuple.of(damage, Kind.CORRUPT_STORE),
        Tuple.of(damage, Kind.CORRUPT_LOG),
        Tuple.of(damage, Kind.LOSE_VOTE));
  }

  private static Arbitrary<Action> actions(Arbitrary<Kind> kinds) {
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
