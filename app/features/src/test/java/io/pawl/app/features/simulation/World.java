// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.simulation;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The clock, the randomness and the trace that all parts of one simulation share. */
final class World {
  private final VirtualTime time = new VirtualTime();
  private final RandomGenerator random;
  private final List<String> trace = new ArrayList<>();
  private final Multiset<Event> events = EnumMultiset.create(Event.class);

  World(long seed) {
    random = new SplittableRandom(seed);
  }

  VirtualTime time() {
    return time;
  }

  RandomGenerator random() {
    return random;
  }

  /** The true time, which no member knows. */
  Duration now() {
    return Duration.ofNanos(time.nanos());
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  boolean oneIn(int odds) {
    return random.nextInt(odds) == 0;
  }

  /** A random positive duration. */
  Duration upTo(Duration max) {
    return Duration.ofNanos(1 + random.nextLong(max.toNanos()));
  }

  /** Runs an asynchronous step after a random pause, again and again while the condition holds. */
  CompletableFuture<Void> repeat(
      BooleanSupplier condition, Duration maxPause, Supplier<CompletableFuture<?>> step) {
    return time.after(upTo(maxPause))
        .thenCompose(
            elapsed ->
                condition.getAsBoolean()
                    ? step.get().thenCompose(done -> repeat(condition, maxPause, step))
                    : CompletableFuture.completedFuture(null));
  }

  void record(Event event, Object detail) {
    events.add(event);
    trace.add(now() + " " + event + " " + detail);
  }

  List<String> trace() {
    return trace;
  }

  Multiset<Event> events() {
    return events;
  }
}
