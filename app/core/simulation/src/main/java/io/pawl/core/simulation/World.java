// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** The threads, the clock, the randomness and the timeline that all parts of one run share. */
final class World {
  private final SimulatedThreads threads = new SimulatedThreads();
  private final VirtualTime time = threads.time();
  private final CompletableFuture<Void> endOfSetUp = new CompletableFuture<>();
  private final ResourceStack applications = new ResourceStack();
  private final ResourceStack resources = new ResourceStack();
  private final RandomGenerator random;
  private final Timeline timeline;

  World(long seed, boolean showsInternals) {
    random = new SplittableRandom(seed);
    timeline = new Timeline(time, showsInternals);
  }

  /** Performs a run, closes its resources, and returns the first failure of either. */
  Optional<Throwable> failureOf(Runnable run) {
    Optional<Throwable> failure = threads.failureOf(run);
    // An application or an engine may hang while it closes, so these get a watchdog too.
    Optional<Throwable> ofStops = new SimulatedThreads().failureOf(applications::close);
    Optional<Throwable> ofResources = new SimulatedThreads().failureOf(resources::close);
    return failure.or(() -> ofStops).or(() -> ofResources);
  }

  /** Stops an application after the run, however that ends, and before any resource is closed. */
  void stopAtEnd(AutoCloseable stop) {
    applications.add(stop);
  }

  CompletableFuture<Void> endOfSetUp() {
    return endOfSetUp;
  }

  /** Closes a resource after the run, however that ends, and before those added earlier. */
  void closeAtEnd(AutoCloseable resource) {
    resources.add(resource);
  }

  SimulatedThreads threads() {
    return threads;
  }

  VirtualTime time() {
    return time;
  }

  RandomGenerator random() {
    return random;
  }

  /** A random positive duration. */
  Duration upTo(Duration max) {
    return Duration.ofNanos(1 + random.nextLong(max.toNanos()));
  }

  /** Ends the run, even from a callback whose future would swallow an exception. */
  void fail(AssertionError failure) {
    time.schedule(
        Duration.ZERO,
        () -> {
          throw failure;
        });
  }

  /** Adds an event to the timeline, unless it is only a consequence of the run's end. */
  void record(Object actor, Object event) {
    if (!threads.hasEnded()) {
      timeline.record(actor, event);
    }
  }

  Timeline timeline() {
    return timeline;
  }
}
