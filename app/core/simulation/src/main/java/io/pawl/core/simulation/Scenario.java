// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * The input of a {@link Simulation}. Equal scenarios have identical runs, so a shrunk one can be
 * kept as an example test.
 *
 * @param <A> an action of the application, which the timeline shows by its {@code toString}
 * @param seed determines every delay, choice and key
 */
public record Scenario<A>(long seed, List<Step<A>> steps) {
  private static final int MAX_STEPS = 20;
  private static final int MAX_INCIDENTS_PER_STEP = 2;

  /** An action, and the incidents that begin just before or during it. */
  public record Step<A>(List<Incident> incidents, A action) {
    public Step {
      incidents = List.copyOf(incidents);
    }
  }

  public Scenario {
    steps = List.copyOf(steps);
  }

  /** Generates scenarios with every kind of incident. */
  public static <A> Arbitrary<Scenario<A>> of(Arbitrary<A> actions) {
    return of(actions, Incident.any());
  }

  public static <A> Arbitrary<Scenario<A>> of(Arbitrary<A> actions, Arbitrary<Incident> incidents) {
    Arbitrary<Step<A>> steps =
        Combinators.combine(incidents.list().ofMaxSize(MAX_INCIDENTS_PER_STEP), actions)
            .as(Step::new);
    // A smaller seed is not a simpler one, so it does not shrink.
    return Combinators.combine(
            Arbitraries.randomValue(Random::nextLong),
            steps.list().ofMinSize(1).ofMaxSize(MAX_STEPS))
        .<Scenario<A>>as(Scenario::new)
        .withoutEdgeCases();
  }
}
