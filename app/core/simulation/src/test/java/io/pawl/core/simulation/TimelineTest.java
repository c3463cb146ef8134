// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.Ledger.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a run tells its reader, and that a scenario determines it. */
final class TimelineTest {
  @Test
  void it_shows_calls_deliveries_and_incidents_but_nothing_internal() {
    String timeline = timelineOf(Simulation.of(1), Incident.Kind.LOST_ACKNOWLEDGMENT, "a");

    assertThat(timeline)
        .containsSubsequence(
            "n1    #1 a starts",
            "n1       a read returns Optional.empty",
            "n1    LOST_ACKNOWLEDGMENT begins",
            "n1       a transaction fails with OUTCOME_UNKNOWN",
            "n1    LOST_ACKNOWLEDGMENT ends",
            "n1    #1 a fails with OUTCOME_UNKNOWN",
            "n1    watch 1 delivers Optional[a]")
        .doesNotContain("Register", "Commit", "term");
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

  private static String timelineOf(Simulation simulation, Incident.Kind kind, String... actions) {
    List<Incident> incidents = List.of(new Incident(kind, 1, Duration.ZERO));
    List<String> timeline = new ArrayList<>();
    simulation
        .hosting(Instances.of(db -> db.watch(view -> view.get(ENTRIES, "key"), value -> {})))
        .runBlocking(
            new Scenario<>(
                0, Stream.of(actions).map(it -> new Scenario.Step<>(incidents, it)).toList()),
            (db, suffix) -> {
              String value =
                  db.blocking().read(view -> view.get(ENTRIES, "key")).orElse("") + suffix;
              db.blocking().run(tx -> tx.put(ENTRIES, "key", value));
              return value;
            },
            (cluster, attempts) -> timeline.addAll(cluster.timeline()));
    return String.join("\n", timeline);
  }
}
