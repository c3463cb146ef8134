// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.Ledger.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.pawl.core.DataKey.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a run tells its reader, and that a scenario determines it.
final class TimelineTest {
  /// Like every multiple of four, it also starts most actions at once.
  private static final long SEED_WITH_RERUNS =
      LongStream.iterate(0, seed -> seed + 4)
          .filter(seed -> new Seed(seed).forcesReruns())
          .findFirst()
          .orElseThrow();

  @Test
  void it_shows_calls_deliveries_and_incidents_but_nothing_internal() {
    String timeline = timelineOf(Simulation.of(1), Incident.Kind.LOST_ACKNOWLEDGMENT, "a");

    assertThat(timeline)
        .containsSubsequence(
            "n1    #1 a starts",
            "n1       #1 a: a read returns Optional.empty",
            "n1    LOST_ACKNOWLEDGMENT begins",
            "n1       #1 a: a transaction fails with OUTCOME_UNKNOWN",
            "n1    LOST_ACKNOWLEDGMENT ends",
            "n1    #1 a fails with OUTCOME_UNKNOWN",
            "n1    watch 1 delivers Optional[a]")
        .doesNotContain("Register", "Commit", "term", "restarts");
  }

  @Test
  void it_shows_internal_commands_on_request() {
    assertThat(timelineOf(Simulation.of(1).showingInternals(), Incident.Kind.REKEY, "a"))
        .contains("leads term 1", "Register", "Commit", "Retire", "rekey succeeds");
  }

  @Test
  void a_switch_moves_a_member_to_the_next_engine() {
    Simulation simulation = Simulation.of(1).onEngines("mvstore", "rocksdb");

    assertThat(timelineOf(simulation, Incident.Kind.ENGINE_SWITCH, "a"))
        .contains("switches from mvstore to rocksdb");
  }

  @Test
  void overlapping_blocking_calls_replay_exactly_even_on_other_engines() {
    Simulation inMemory = Simulation.of(3).showingInternals();
    String[] actions = "a b c d e f g h".split(" ", -1);

    assertThat(timelineOf(inMemory.onEngines("mvstore", "rocksdb"), Incident.Kind.CRASH, actions))
        .isEqualTo(timelineOf(inMemory, Incident.Kind.CRASH, actions));
  }

  @Test
  void a_call_names_its_action_even_after_other_calls_and_waits() {
    List<String> timeline = new ArrayList<>();
    Scenarios.drive(
        Simulation.of(3).onceSettled(cluster -> timeline.addAll(cluster.timeline())),
        cluster -> {
          for (String name : List.of("first", "second")) {
            cluster.startAsync(
                name,
                db ->
                    db.async()
                        .keys()
                        .rotate(Purpose.RAFT)
                        .thenCompose(rotated -> db.async().read(view -> name))
                        .thenCompose(read -> cluster.after(Duration.ofMillis(1)))
                        .thenCompose(waited -> db.async().transact(tx -> name)));
          }
        });

    assertThat(String.join("\n", timeline))
        .contains(
            "rotates the raft key",
            "#1 first: a read returns first",
            "#1 first: a transaction returns first",
            "#2 second: a read returns second",
            "#2 second: a transaction returns second");
  }

  @Test
  void a_rerun_has_its_reason_and_a_forced_one_changes_nothing_else() {
    Scenario<String> forced =
        new Scenario<>(SEED_WITH_RERUNS, Scenarios.of("a", "b", "c", "d", "e", "f").steps());

    List<String> withForced = timelineOfAppends(forced);
    List<String> without = timelineOfAppends(Scenarios.withoutForcedReruns(forced));

    assertThat(without).anyMatch(it -> it.contains("runs its function again, after a conflict"));
    assertThat(withForced)
        .isNotEqualTo(without)
        .filteredOn(it -> !it.endsWith("runs its function again, as a node may at any time"))
        .isEqualTo(without);
  }

  private static List<String> timelineOfAppends(Scenario<String> scenario) {
    List<String> timeline = new ArrayList<>();
    Simulation.of(3)
        .runAsync(
            scenario,
            (db, suffix) ->
                db.async()
                    .run(tx -> tx.put(ENTRIES, "key", tx.get(ENTRIES, "key").orElse("") + suffix)),
            (cluster, attempts) -> timeline.addAll(cluster.timeline()));
    return timeline;
  }

  @Test
  void the_final_restarts_appear_if_the_failure_lies_there() {
    AtomicInteger starts = new AtomicInteger();
    Instances<Integer> startsOnlyOnce =
        Instances.of(db -> List.of(0).get(starts.getAndIncrement()));

    assertThatThrownBy(
            () -> Scenarios.drive(Simulation.of(1).hosting(startsOnlyOnce), cluster -> {}))
        .hasMessageContaining("restarts every member");
  }

  @Test
  void they_also_appear_if_the_application_has_written_during_them() {
    Instances<Boolean> wipes = Instances.of(db -> db.transact(tx -> tx.remove(ENTRIES, "key")));

    assertThatThrownBy(() ->
            Simulation.of(1)
                .hosting(wipes)
                .drive(Scenarios.of("a"), (cluster, action) -> {}, cluster -> fail("Lost.")))
        .hasMessageContainingAll("restarts every member", "the application: a transaction");
  }

  private static String timelineOf(Simulation simulation, Incident.Kind kind, String... actions) {
    List<Incident> incidents = List.of(new Incident(kind, 1, Duration.ZERO));
    List<String> timeline = new ArrayList<>();
    simulation
        .hosting(Instances.of(db -> db.watch(view -> view.get(ENTRIES, "key"), value -> {})))
        .run(
            new Scenario<>(
                0, Stream.of(actions).map(it -> new Scenario.Step<>(incidents, it)).toList()),
            (db, suffix) -> {
              String value = db.read(view -> view.get(ENTRIES, "key")).orElse("") + suffix;
              db.run(tx -> tx.put(ENTRIES, "key", value));
              return value;
            },
            (cluster, attempts) -> timeline.addAll(cluster.timeline()));
    return String.join("\n", timeline);
  }
}
