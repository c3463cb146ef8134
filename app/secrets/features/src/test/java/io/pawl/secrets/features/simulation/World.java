// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import com.google.common.collect.Multiset;
import io.pawl.core.simulation.SimulatedCluster;
import io.pawl.core.simulation.SimulationInternals;
import io.pawl.core.simulation.SimulationInternals.NodeProcess;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A simulated cluster as the clients, the operator and the fault injector of one run see it. */
record World(SimulatedCluster cluster, Multiset<Event> events) {
  VirtualTime time() {
    return SimulationInternals.timeOf(cluster);
  }

  NodeProcess anyProcess() {
    return SimulationInternals.anyProcess(cluster);
  }

  RandomGenerator random() {
    return cluster.random();
  }

  /** The true time, which no member knows. */
  Duration now() {
    return cluster.now();
  }

  <T> T pick(List<T> choices) {
    return choices.get(random().nextInt(choices.size()));
  }

  boolean oneIn(int odds) {
    return random().nextInt(odds) == 0;
  }

  /** A random positive duration. */
  Duration upTo(Duration max) {
    return Duration.ofNanos(1 + random().nextLong(max.toNanos()));
  }

  /** Runs an asynchronous step after a random pause, again and again while the condition holds. */
  CompletableFuture<Void> repeat(
      BooleanSupplier condition, Duration maxPause, Supplier<CompletableFuture<?>> step) {
    return time()
        .after(upTo(maxPause))
        .thenCompose(
            elapsed ->
                condition.getAsBoolean()
                    ? step.get().thenCompose(done -> repeat(condition, maxPause, step))
                    : CompletableFuture.completedFuture(null));
  }

  void record(Event event, Object detail) {
    events.add(event);
    cluster.record("test", event + " " + detail);
  }
}
