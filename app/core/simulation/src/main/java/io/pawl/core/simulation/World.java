// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The clock, the randomness and the timeline that all parts of one run share. */
final class World {
  private static final int REPORTED_EVENTS = 150;

  private final VirtualTime time = new VirtualTime();
  private final RandomGenerator random;
  private final List<String> timeline = new ArrayList<>();

  World(long seed) {
    random = new SplittableRandom(seed);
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

  void record(Object actor, Object event) {
    timeline.add(String.format(Locale.ROOT, "%8.3f s  %-5s %s", time.millis() / 1e3, actor, event));
  }

  List<String> timeline() {
    return List.copyOf(timeline);
  }

  String latestEvents() {
    int omitted = Math.max(0, timeline.size() - REPORTED_EVENTS);
    String events = String.join("\n", timeline.subList(omitted, timeline.size()));
    return omitted == 0 ? events : "(%s earlier events)%n%s".formatted(omitted, events);
  }
}
