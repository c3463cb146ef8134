// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.simulation.Incident.Kind.CONGESTION;
import static io.pawl.core.simulation.Incident.Kind.LAG;
import static io.pawl.core.simulation.Incident.Kind.LEADER_CHANGE;
import static io.pawl.core.simulation.Incident.Kind.RAFT_KEY_ROTATION;
import static io.pawl.core.simulation.Incident.Kind.RESPONSE_LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import io.pawl.core.Codec;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Table;
import io.pawl.core.simulation.SimulatedCluster.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Commits that race with rotations. The scenarios of [CoreProperties] have every kind of incident,
/// so they rarely rotate a key within the few milliseconds for which a commit is in flight.
/// [CoreControlsTest] shows that these do.
final class RotationProperties {
  private static final Table<Integer, Integer> COUNTERS =
      Table.of("counters", Codec.INTEGER, Codec.INTEGER);
  private static final int WRITERS = 12;
  private static final Duration PAUSE = Duration.ofMillis(10);

  /// Like every run, this one also checks that each entry needs only the key of its MAC.
  @Property(tries = 60, seed = "1")
  void a_commit_that_races_with_a_rotation_takes_effect_once(
      @ForAll("races") Scenario<List<Program>> scenario) {
    SerialModel.check(scenario, 3);
  }

  /// Every step rotates the raft key, among the faults that make a member retry a commit.
  @Provide
  static Arbitrary<Scenario<List<Program>>> races() {
    return Scenario.of(
            Program.any().list().ofMinSize(2).ofMaxSize(4),
            Incident.of(RESPONSE_LOSS, CONGESTION, LAG, LEADER_CHANGE))
        .map(it ->
            new Scenario<>(
                it.seed(), Lists.transform(it.steps(), RotationProperties::withRotation)));
  }

  private static <A> Scenario.Step<A> withRotation(Scenario.Step<A> step) {
    List<Incident> incidents = new ArrayList<>(step.incidents());
    incidents.add(new Incident(RAFT_KEY_ROTATION, 1 + incidents.size(), Duration.ZERO));
    return new Scenario.Step<>(incidents, step.action());
  }

  @Property(tries = 10, seed = "1")
  void a_rotation_causes_no_conflict_and_no_function_runs_again(@ForAll long seed) {
    incrementWhileRotating(seed);
  }

  /// Each transaction has a row of its own, so only a rotation could make it conflict.
  static void incrementWhileRotating(long seed) {
    Multiset<Integer> runs = HashMultiset.create();
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    List<Integer> writers = IntStream.range(0, WRITERS).boxed().toList();
    Simulation.of(3)
        .setUpAsync(
            db -> db.async().run(tx -> writers.forEach(writer -> tx.put(COUNTERS, writer, 0))))
        .drive(
            Scenarios.withoutForcedReruns(
                Scenarios.withoutPauses(
                    new Scenario<>(seed, List.of(new Scenario.Step<>(List.of(), "increment"))))),
            (cluster, action) -> {
              // A member that had yet to apply the setup would rightly run its function again.
              cluster.await(cluster.after(Duration.ofSeconds(1)));
              for (int writer : writers) {
                Purpose purpose = writer % 3 == 0 ? Purpose.STORAGE : Purpose.RAFT;
                cluster.startAsync(db -> db.async().keys().rotate(purpose));
                cluster.await(cluster.after(PAUSE.multipliedBy(cluster.random().nextInt(4))));
                outcomes.add(
                    cluster.startAsync(db ->
                        db.async()
                            .run(tx -> {
                              runs.add(writer);
                              tx.put(COUNTERS, writer, tx.get(COUNTERS, writer).orElseThrow() + 1);
                            })));
              }
            },
            cluster -> {
              assertThat(outcomes).map(cluster::await).containsOnly(Outcome.SUCCEEDED);
              assertThat(runs)
                  .as("The runs of the functions")
                  .containsExactlyInAnyOrderElementsOf(writers);
            });
  }
}
