// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// What a scenario's seed decides.
///
/// Its lower bits determine every delay, choice and key. The whole seed determines three *traits*:
/// whether callers are paused, whether functions are forced to run again, and for how long the
/// cluster idles between actions. Among the seeds with the same lower bits, each combination of
/// traits occurs exactly once. Shrinking can therefore take a trait away, and keep the same random
/// choices.
///
/// The traits are the top seven bits of `value * MULTIPLIER`. The multiplier is odd, so varying the
/// top seven bits of the value produces every combination.
record Seed(long value) {
  private static final int TRAIT_BITS = 7;
  private static final int LOWER_BITS = Long.SIZE - TRAIT_BITS;

  // The masks of the three traits, within those bits.
  private static final int PAUSE_BITS = 0b11;
  private static final int RERUN_BIT = 0b100;
  private static final int IDLE_BITS = 0b1111000;

  /// The multiplier of Fibonacci hashing, which gives consecutive seeds different traits.
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  /// The usual lifetimes of tokens, sessions, leases and cached values. An idle time of the same
  /// length ends just after such a thing has expired, where a random one would rarely do so.
  private static final List<Duration> IDLE_TIMES =
      Stream.of(
              "PT0S", "PT0S", "PT1S", "PT10S", "PT30S", "PT1M", "PT5M", "PT10M", "PT15M", "PT30M",
              "PT1H", "PT6H", "P1D", "P7D", "P30D", "P365D")
          .map(Duration::parse)
          .toList();

  /// The source of every delay, choice and key.
  RandomGenerator newRandom() {
    return new SplittableRandom(lowerBits());
  }

  // Each trait has a generator of its own, so that taking it away disturbs no other choice. The
  // number of splits is what makes them differ.

  RandomGenerator newRandomForReruns() {
    return new SplittableRandom(lowerBits()).split();
  }

  RandomGenerator newRandomForIdling() {
    return new SplittableRandom(lowerBits()).split().split();
  }

  RandomGenerator newRandomForPauses() {
    return new SplittableRandom(lowerBits()).split().split().split();
  }

  /// True for three seeds in four.
  boolean pausesCallers() {
    return (traits() & PAUSE_BITS) != 0;
  }

  boolean forcesReruns() {
    return (traits() & RERUN_BIT) != 0;
  }

  /// Zero if the cluster never idles.
  Duration idleTime() {
    return IDLE_TIMES.get(traits() >> Integer.numberOfTrailingZeros(IDLE_BITS));
  }

  /// Zero for a seed without traits.
  int traits() {
    return (int) ((value * MULTIPLIER) >>> LOWER_BITS);
  }

  /// Returns the seeds that differ from this one only by lacking one of its traits.
  Stream<Seed> withFewerTraits() {
    return IntStream.of(PAUSE_BITS, RERUN_BIT, IDLE_BITS)
        .map(trait -> traits() & ~trait)
        .filter(fewer -> fewer != traits())
        .mapToObj(this::withTraits);
  }

  /// Returns a seed with the same traits, whose lower bits are greater by this much.
  Seed plus(int offset) {
    return new Seed(value + offset).withTraits(traits());
  }

  private Seed withTraits(int traits) {
    return LongStream.range(0, 1 << TRAIT_BITS)
        .mapToObj(upperBits -> new Seed(value ^ (upperBits << LOWER_BITS)))
        .filter(seed -> seed.traits() == traits)
        .findFirst()
        .orElseThrow();
  }

  private long lowerBits() {
    return (value << TRAIT_BITS) >> TRAIT_BITS;
  }
}
