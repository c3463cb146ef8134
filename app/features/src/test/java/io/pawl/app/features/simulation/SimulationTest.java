// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SimulationTest {
  private static final int DEFAULT_SEEDS = 50;
  private static final int EXTENDED_SEEDS = 1000;

  private static final String REPLAY =
      "mvn test -pl app/features -am -Dtest='SimulationTest#a_seed*'"
          + " -Dsurefire.failIfNoSpecifiedTests=false -Dpawl.seed=";

  @Test
  void the_guarantees_hold_under_faults_and_every_event_occurs() {
    Multiset<Event> events = EnumMultiset.create(Event.class);
    LongStream.range(0, DEFAULT_SEEDS)
        .parallel()
        .mapToObj(seed -> simulate(seed).events())
        .forEachOrdered(events::addAll);

    assertThat(EnumSet.complementOf(EnumSet.copyOf(events)))
        .as("Events that never occurred")
        .isEmpty();
  }

  @Test
  @Tag("faults")
  void the_guarantees_hold_for_many_more_seeds() {
    LongStream.range(DEFAULT_SEEDS, DEFAULT_SEEDS + EXTENDED_SEEDS)
        .parallel()
        .forEach(SimulationTest::simulate);
  }

  /** Also replays a failure, with {@code -Dpawl.seed}. */
  @Test
  void a_seed_determines_the_trace() {
    long seed = Long.getLong("pawl.seed", 0);

    // In parallel, to show that runs share no state.
    List<World> runs =
        LongStream.of(seed, seed, seed + 1).parallel().mapToObj(SimulationTest::simulate).toList();

    assertThat(runs.get(0).trace())
        .isEqualTo(runs.get(1).trace())
        .isNotEqualTo(runs.get(2).trace());
  }

  private static World simulate(long seed) {
    World world = new World(seed);
    try {
      Simulation.run(world);
      return world;
    } catch (RuntimeException | AssertionError e) {
      Path trace = writeTrace(seed, world);
      throw new AssertionError(
          "Seed %s failed. Trace: %s%nReplay: %s%s"
              .formatted(seed, trace.toAbsolutePath(), REPLAY, seed),
          e);
    }
  }

  private static Path writeTrace(long seed, World world) {
    try {
      return Files.write(Path.of("target", "simulation-" + seed + ".log"), world.trace());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
