// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SimulationTest {
  static final int DEFAULT_SEEDS = 20;
  private static final int EXTENDED_SEEDS = 200;

  @Test
  void the_guarantees_hold_under_faults_and_every_event_occurs() {
    List<Run> runs = LongStream.range(0, DEFAULT_SEEDS).parallel().mapToObj(Run::of).toList();

    assertThat(runs.stream().flatMap(run -> run.events.elementSet().stream()).distinct())
        .contains(Event.values());
    assertThat(Run.INCIDENTS)
        .allMatch(
            kind ->
                runs.stream()
                    .flatMap(run -> run.timeline().stream())
                    .anyMatch(line -> line.endsWith(kind + " ends")));
  }

  @Test
  @Tag("long")
  void the_guarantees_hold_for_many_more_seeds() {
    LongStream.range(DEFAULT_SEEDS, DEFAULT_SEEDS + EXTENDED_SEEDS).parallel().forEach(Run::of);
  }

  /** Also replays a failure, with {@code -Dpawl.seed}. */
  @Test
  void a_seed_determines_the_timeline() {
    long seed = Long.getLong("pawl.seed", 0);

    // In parallel, to show that runs share no state.
    List<Run> runs = LongStream.of(seed, seed, seed + 1).parallel().mapToObj(Run::of).toList();

    assertThat(runs.get(0).timeline())
        .isEqualTo(runs.get(1).timeline())
        .isNotEqualTo(runs.get(2).timeline());
  }
}
