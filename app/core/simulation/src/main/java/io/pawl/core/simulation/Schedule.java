// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides when each action starts, and on which node. Most bugs of an application show only within
/// a few milliseconds of another call, which uniformly random pauses would almost never hit.
///
/// Each run favors one [Pace], because many bugs need it several times in a row. That pace depends
/// only on the seed, so it stays the same while a scenario shrinks.
final class Schedule {
  /// Consecutive seeds favor each of these in turn. `ON_ACKNOWLEDGMENT` occurs twice, because the
  /// stale reads that it provokes need particular actions in a particular order.
  private static final List<Pace> FAVORITES =
      List.of(Pace.AT_ONCE, Pace.ON_ACKNOWLEDGMENT, Pace.LATER, Pace.ON_ACKNOWLEDGMENT);

  /// Long enough for the last delayed proposal to arrive.
  static final Duration SETTLING_TIME = Duration.ofSeconds(5);

  private static final Duration WRITE_TIME = Duration.ofMillis(30);
  private static final Duration MAX_GAP = Duration.ofSeconds(1);

  /// Long enough for an action to read what its member has.
  private static final Duration READ_TIME = Duration.ofMillis(5);

  private final World world;
  private final Nodes nodes;
  private final Pauses pauses;
  private final Pace favorite;

  /// The calls that have started since the schedule last slept.
  private final List<Started> recentCalls = new ArrayList<>();

  /// Completes once every call and incident that has started so far has ended.
  private CompletableFuture<?> allEnded = CompletableFuture.completedFuture(null);

  /// The member that lacks the latest acknowledged writes, until the schedule next sleeps.
  private Optional<SimulatedNode> laggard = Optional.empty();

  /// The node that has been chosen for the next action.
  private Optional<SimulatedNode> target = Optional.empty();

  /// When an action starts, relative to the previous one.
  private enum Pace {
    /// Both read before either writes.
    AT_ONCE,
    /// It starts between the previous action's calls, or during its commit.
    MIDWAY,
    /// It must see the previous action's effect, which the other followers have not applied yet.
    ON_ACKNOWLEDGMENT,
    /// Incidents, watches and background work have had time to make progress. If a node restarts
    /// meanwhile, the action starts there before that node has caught up.
    LATER
  }

  private record Started(SimulatedNode node, CompletableFuture<?> outcome) {}

  Schedule(World world, Nodes nodes, Pauses pauses, Seed seed) {
    this.world = world;
    this.nodes = nodes;
    this.pauses = pauses;
    this.favorite = FAVORITES.get(Math.floorMod(seed.value(), FAVORITES.size()));
  }

  /// Returns other seeds with the same traits, which together favor every pace.
  static Stream<Seed> alternativesTo(Seed seed) {
    return IntStream.rangeClosed(1, FAVORITES.size()).mapToObj(seed::plus);
  }

  /// Returns the node for the next call, if the schedule has chosen one.
  Optional<SimulatedNode> takeTarget() {
    Optional<SimulatedNode> taken =
        target.or(pauses::chooseTarget).filter(SimulatedNode::isRunning);
    target = Optional.empty();
    return taken;
  }

  void onStarted(SimulatedNode node, CompletableFuture<?> outcome) {
    recentCalls.add(new Started(node, outcome));
    allEnded = CompletableFuture.allOf(allEnded, outcome);
  }

  void onIncident(CompletableFuture<?> end) {
    allEnded = CompletableFuture.allOf(allEnded, end);
  }

  /// Lets time pass until the next action is due. Three times in four, it takes the favorite pace.
  void awaitNextAction() {
    Pace[] all = Pace.values();
    boolean isTypical = world.random().nextInt(4) > 0;
    switch (isTypical ? favorite : all[world.random().nextInt(all.length)]) {
      case AT_ONCE -> {}
      case MIDWAY -> sleep(world.randomUpTo(WRITE_TIME));
      case ON_ACKNOWLEDGMENT -> targetALaggard();
      case LATER -> sleepUnlessANodeStarts();
    }
    world.chooseIdleTime().ifPresent(this::idle);
  }

  /// Lets a long time pass, but only if all calls and incidents end soon, because no real call or
  /// lag would last for days. Most of the time is skipped. The first seconds are simulated, so that
  /// watches and late commits arrive.
  private void idle(Duration duration) {
    sleepUntil(CompletableFuture.anyOf(allEnded, world.time().after(SETTLING_TIME)));
    if (allEnded.isDone()) {
      sleep(Duration.ofNanos(1)); // So that the ended calls strictly precede the idle time.
      world.timeline().recordAdvanceOfClock(duration);
      Duration simulated = Comparators.min(duration, SETTLING_TIME);
      sleep(simulated);
      world.skip(duration.minus(simulated));
    }
  }

  private void sleepUnlessANodeStarts() {
    CompletableFuture<SimulatedNode> started = nodes.nextStart();
    sleepUntil(CompletableFuture.anyOf(started, world.time().after(world.randomUpTo(MAX_GAP))));
    if (started.isDone()) {
      sleep(world.randomUpTo(READ_TIME));
      target = Optional.of(started.join());
    }
  }

  /// Sends the next action to a member that lacks acknowledged writes. Several actions in a row may
  /// go to the same one, because any of them could be the action that reads.
  private void targetALaggard() {
    if (laggard.isEmpty() || world.random().nextBoolean()) {
      createLaggard();
    }
    target = laggard;
  }

  /// Waits for the recent calls, while the followers that made none of them apply nothing. If the
  /// calls end in time, the follower that is furthest behind becomes the laggard.
  private void createLaggard() {
    CompletableFuture<?> outcomes =
        CompletableFuture.allOf(
            recentCalls.stream().map(Started::outcome).toArray(CompletableFuture<?>[]::new));
    CompletableFuture<?> end = CompletableFuture.anyOf(outcomes, world.time().after(MAX_GAP));
    List<SimulatedNode> bystanders =
        nodes.all().stream()
            .filter(node ->
                node.isRunning() && recentCalls.stream().map(Started::node).noneMatch(node::equals))
            .filter(node -> !node.replica().consensus().isLeader())
            .toList();
    CompletableFuture<?> endOfLag = end.thenCompose(_ -> world.time().after(READ_TIME));
    bystanders.forEach(node -> node.lag().turnOnUntil(endOfLag));

    // A paused caller would withhold the acknowledgment that the next action must follow.
    pauses.setAllowed(false);
    sleepUntil(end);
    pauses.setAllowed(true);
    sleep(Duration.ofNanos(1)); // So that the recent calls strictly precede the next one.
    if (outcomes.isDone()) {
      laggard =
          bystanders.stream().min(Comparator.comparingLong(it -> it.log().status().applied()));
    }
  }

  private void sleep(Duration duration) {
    sleepUntil(world.time().after(duration));
  }

  private void sleepUntil(CompletableFuture<?> end) {
    world.time().runUntil(end::isDone);
    recentCalls.clear();
    laggard = Optional.empty();
  }
}
