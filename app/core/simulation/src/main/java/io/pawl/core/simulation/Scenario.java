// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/// The input of a [Simulation]. Within one release of Pawl, equal scenarios have identical runs, so
/// a shrunk one can be kept as an example test.
///
/// @param <A> an action of the application, which the timeline shows by its `toString`
/// @param seed determines every delay, choice and key, and also which functions are forced to run
///   again, and which callers are paused
public record Scenario<A>(long seed, List<Step<A>> steps) {

  /// An action, and the incidents that begin just before or during it.
  public record Step<A>(List<Incident> incidents, A action) {
    public Step {
      incidents = List.copyOf(incidents);
    }
  }

  public Scenario {
    steps = List.copyOf(steps);
  }

  /// Generates scenarios with every kind of incident.
  public static <A> Arbitrary<Scenario<A>> of(Arbitrary<A> actions) {
    return of(actions, Incident.any());
  }

  public static <A> Arbitrary<Scenario<A>> of(Arbitrary<A> actions, Arbitrary<Incident> incidents) {
    return Arbitraries.fromGeneratorWithSize(
        size -> ShrinkableScenario.generator(actions.generator(size), incidents.generator(size)));
  }
}
