// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.simulation;

import static io.pawl.app.features.simulation.SimulatedProcess.MAX_CLOCK_SKEW;

import io.pawl.ports.testkit.InMemoryLog;
import io.pawl.ports.testkit.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Injects and heals each kind of fault on its own random schedule, so that faults overlap. Each run
 * uses a random subset of the kinds, because some mask others: a process that keeps crashing never
 * lags for long.
 */
final class FaultInjector {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_SHORT_FAULT = Duration.ofSeconds(1);

  /** Longer than the pipeline retries, so that some requests fail. */
  private static final Duration MAX_LONG_FAULT = Duration.ofSeconds(15);

  private static final Duration CLOCK_JUMP = Duration.ofDays(60);

  private final World world;
  private final SimulatedCluster cluster;
  private final List<SimulatedProcess> clones = new ArrayList<>();

  private interface Injection {
    /** Starts a fault, and returns the action that heals it. */
    Runnable inject();
  }

  FaultInjector(World world, SimulatedCluster cluster) {
    this.world = world;
    this.cluster = cluster;
  }

  /** Injects faults while the condition holds. Completes once all of them have healed. */
  CompletableFuture<Void> runWhile(BooleanSupplier condition) {
    return CompletableFuture.allOf(
        Stream.<Injection>of(
                () -> switchOn(Event.LAG, InMemoryLog::setPaused),
                () -> switchOn(Event.CONGESTION, InMemoryLog::setCongested),
                () -> switchOn(Event.RESPONSE_LOSS, InMemoryLog::setLosesResponses),
                this::changeLeader,
                this::skewClock,
                this::jumpClock,
                this::startClone,
                // Twice, so that the cluster sometimes loses its quorum.
                this::crash,
                this::crash)
            .filter(fault -> world.oneIn(2))
            .map(fault -> world.repeat(condition, MAX_PAUSE, () -> injectAndHeal(fault)))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> injectAndHeal(Injection fault) {
    Runnable heal = fault.inject();
    Duration duration = world.upTo(world.oneIn(4) ? MAX_LONG_FAULT : MAX_SHORT_FAULT);
    return world.time().after(duration).thenRun(heal);
  }

  private Runnable switchOn(Event fault, BiConsumer<InMemoryLog, Boolean> setter) {
    SimulatedProcess process = world.pick(cluster.processes());
    world.record(fault, process);
    setter.accept(process.log(), true);
    return () -> setter.accept(process.log(), false);
  }

  private Runnable changeLeader() {
    world.record(Event.LEADER_CHANGE, "");
    cluster.deposeLeader();
    return () -> {};
  }

  private Runnable skewClock() {
    SimulatedProcess process = world.pick(cluster.processes());
    Duration skew = world.upTo(MAX_CLOCK_SKEW).multipliedBy(world.oneIn(2) ? 1 : -1);
    world.record(Event.CLOCK_SKEW, process + " " + skew);
    process.setClockSkew(skew);
    return () -> process.setClockSkew(Duration.ZERO);
  }

  private Runnable jumpClock() {
    SimulatedProcess process = world.pick(cluster.processes());
    Duration jump = CLOCK_JUMP.multipliedBy(world.oneIn(2) ? 1 : -1);
    world.record(Event.CLOCK_JUMP, process + " " + jump);
    process.setClockJump(jump);
    return () -> process.setClockJump(Duration.ZERO);
  }

  /** Copies a member's disk and boots both machines, which then race for the same epoch. */
  private Runnable startClone() {
    SimulatedProcess original = pickOriginal();
    world.record(Event.CLONE, original);
    cluster.crash(original);
    cluster.start(original.self(), original.copyOfStore());
    SimulatedProcess clone = cluster.start(original.self(), original.copyOfStore());
    clones.add(clone);
    return () -> cluster.crash(clone);
  }

  /** A member that loses its store rebuilds it from the log, and serves requests meanwhile. */
  private Runnable crash() {
    SimulatedProcess process = pickOriginal();
    boolean losesStore = world.oneIn(4);
    world.record(losesStore ? Event.STORE_LOSS : Event.CRASH, process);
    cluster.crash(process);
    return () ->
        cluster.start(process.self(), losesStore ? new InMemoryStore() : process.copyOfStore());
  }

  private SimulatedProcess pickOriginal() {
    return world.pick(cluster.processes().stream().filter(each -> !clones.contains(each)).toList());
  }
}
