// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// The threads, the clock, the randomness and the timeline that all parts of one run share.
final class World {
  /// What a correct wall clock shows when a run starts.
  private static final Instant START = Instant.ofEpochSecond(1_700_000_000);

  /// The run that a thread belongs to. Runs share no threads.
  private static final ThreadLocal<World> OF_THREAD = new ThreadLocal<>();

  private final SimulatedThreads threads = new SimulatedThreads(() -> OF_THREAD.set(this));
  private final VirtualTime time = threads.time();
  private final CompletableFuture<Void> endOfSetUp = new CompletableFuture<>();
  private final ResourceStack applications = new ResourceStack();
  private final ResourceStack resources = new ResourceStack();
  private final RandomGenerator random;
  private final RandomGenerator randomForReruns;
  private final RandomGenerator randomForIdling;
  private final Seed seed;
  private final Timeline timeline;
  private final Callers callers;
  private final Commits commits = new Commits();

  /// The time that has passed without any task being run.
  private Duration skipped = Duration.ZERO;

  private boolean isClockInUse;

  World(Seed seed, boolean showsInternals) {
    this.seed = seed;
    random = seed.newRandom();
    randomForReruns = seed.newRandomForReruns();
    randomForIdling = seed.newRandomForIdling();
    timeline = new Timeline(this::now, threads::hasEnded, showsInternals);
    callers = new Callers(timeline);
  }

  static Optional<World> ofThisThread() {
    return Optional.ofNullable(OF_THREAD.get());
  }

  /// Performs a run, closes its resources, and returns the first failure of either.
  Optional<Throwable> performRun(Runnable run) {
    Optional<Throwable> failure = threads.performRun(run);
    // An application or an engine may hang while it closes. Each step therefore runs on new
    // simulated threads, only for the sake of their watchdog.
    Optional<Throwable> failureToStop =
        new SimulatedThreads(() -> {}).performRun(applications::close);
    Optional<Throwable> failureToClose =
        new SimulatedThreads(() -> {}).performRun(resources::close);
    return failure.or(() -> failureToStop).or(() -> failureToClose);
  }

  /// Stops an application after the run, however that ends, and before any resource is closed.
  void stopAtEnd(AutoCloseable stop) {
    applications.add(stop);
  }

  /// Closes a resource after the run, however that ends, and before those added earlier.
  void closeAtEnd(AutoCloseable resource) {
    resources.add(resource);
  }

  /// The [Simulation] completes this future once the test's setup has run.
  CompletableFuture<Void> endOfSetUp() {
    return endOfSetUp;
  }

  SimulatedThreads threads() {
    return threads;
  }

  VirtualTime time() {
    return time;
  }

  /// The time since the start of the run: the [virtual time][#time], plus what was
  /// [skipped][#skip].
  Duration now() {
    return Duration.ofNanos(time.nanos()).plus(skipped);
  }

  /// [#now], as a correct wall clock shows it.
  Instant instant() {
    return START.plus(now());
  }

  Clock clockForApplication() {
    isClockInUse = true;
    InstantSource source = this::instant;
    return source.withZone(ZoneOffset.UTC);
  }

  /// Moves all wall clocks forward. Timers do not notice, as if the machines had been suspended.
  void skip(Duration duration) {
    skipped = skipped.plus(duration);
  }

  /// Decides whether the cluster idles before the next action, with a chance of one in three. It
  /// never idles unless the application has asked for the clock, because nothing else would notice.
  Optional<Duration> chooseIdleTime() {
    return isClockInUse && !seed.idleTime().isZero() && randomForIdling.nextInt(3) == 0
        ? Optional.of(seed.idleTime())
        : Optional.empty();
  }

  /// Decides whether a new call has to run its function twice.
  boolean decideToRerun() {
    return seed.forcesReruns() && randomForReruns.nextBoolean();
  }

  RandomGenerator random() {
    return random;
  }

  /// A random positive duration.
  Duration randomUpTo(Duration max) {
    return Duration.ofNanos(1 + random.nextLong(max.toNanos()));
  }

  /// Ends the run, even from a callback whose future would swallow an exception.
  void fail(AssertionError failure) {
    time.schedule(
        Duration.ZERO,
        () -> {
          throw failure;
        });
  }

  /// Adds a note to the timeline.
  void record(Object actor, Object event) {
    timeline.record(actor, Timeline.Kind.NOTE, event);
  }

  Timeline timeline() {
    return timeline;
  }

  Callers callers() {
    return callers;
  }

  Commits commits() {
    return commits;
  }
}
