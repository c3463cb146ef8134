// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Scenarios for example tests.
final class Scenarios {
  private Scenarios() {}

  /// Has no incidents. Its seed starts most actions at once.
  static Scenario<String> of(String... actions) {
    return new Scenario<>(
        0, Stream.of(actions).map(action -> new Scenario.Step<>(List.of(), action)).toList());
  }

  /// Has the same run as the given scenario, except that no function is forced to run again.
  static <A> Scenario<A> withoutForcedReruns(Scenario<A> scenario) {
    return without(Seed::forcesReruns, scenario);
  }

  /// For a test of Pawl itself, from which a paused caller would hide when its call had ended.
  static <A> Scenario<A> withoutPauses(Scenario<A> scenario) {
    return without(Seed::pausesCallers, scenario);
  }

  private static <A> Scenario<A> without(Predicate<Seed> trait, Scenario<A> scenario) {
    Seed seed = new Seed(scenario.seed());
    return seed.withFewerTraits()
        .filter(it -> trait.test(seed) && !trait.test(it))
        .findFirst()
        .map(it -> new Scenario<>(it.value(), scenario.steps()))
        .orElse(scenario);
  }

  /// Runs a test as the only action.
  static void drive(Simulation simulation, Consumer<SimulatedCluster> test) {
    simulation.drive(of("the test"), (cluster, action) -> test.accept(cluster));
  }
}
