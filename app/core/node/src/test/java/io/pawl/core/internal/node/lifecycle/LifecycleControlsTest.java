// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants bugs in the lifecycle, which the schedules of {@link LifecycleProperties} must find. */
@Tag("faults")
final class LifecycleControlsTest {
  static Stream<Arguments> bugs() {
    return Stream.of(
        argumentSet(
            "a restart forgets a promise",
            Patch.of("Lifecycle", " || self.fence().isPresent()", ""),
            SimulatedRaft.SPLIT),
        argumentSet(
            "a copied directory starts",
            Patch.of(
                "Lifecycle", "open(opened.self(), opened.isCopy())", "open(opened.self(), false)"),
            "the copied members"),
        argumentSet(
            "a node initializes a second cluster",
            Patch.of(
                "Lifecycle", "request.others().stream()", "request.others().stream().limit(0)"),
            "the refusal to initialize"),
        argumentSet(
            "a copied directory is taken for an empty one",
            Patch.of(
                "Lifecycle",
                "open(opened.self(), opened.isCopy())",
                "opened.isCopy() ? Transition.to(state) : open(opened.self(), false)"),
            "data is missing"),
        argumentSet(
            "an empty node never joins",
            Patch.of("Lifecycle", "return state instanceof Empty;", "return false;"),
            "The advice does not work"),
        argumentSet(
            "a safe recovery is refused",
            Patch.of("Recovery", "2 * unfenced.size() >= members.size()", "true"),
            "--force is needed only"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void the_simulation_fails(Patch bug, String message, @TempDir Path directory) throws Exception {
    bug.assertCaught(Schedules.class, message, directory);
  }

  private static final class Schedules implements Supplier<Stream<Runnable>> {
    private static final int TRIES = 2000;

    @Override
    public Stream<Runnable> get() {
      List<List<Simulation.Action>> schedules = new ArrayList<>();
      JqwikSession.run(
          /* randomSeed= */ "1",
          () ->
              new LifecycleProperties()
                  .schedules()
                  .sampleStream()
                  .limit(TRIES)
                  .forEach(schedules::add));
      return schedules.stream().map(schedule -> () -> check(schedule));
    }

    private void check(List<Simulation.Action> schedule) {
      Simulation simulation = new Simulation(3, /* hasFencing= */ true);
      schedule.forEach(simulation::perform);
      simulation.settle();
    }
  }
}
