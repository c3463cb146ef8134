// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.simulation;

import io.pawl.app.features.TestFeatures;
import io.pawl.app.replica.Replica;
import io.pawl.app.replica.jobs.Task;
import io.pawl.app.server.InMemoryMember;
import io.pawl.app.server.pipeline.Caller;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.pipeline.Outcome;
import io.pawl.app.server.pipeline.Request;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Member;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.system.Scheduler;
import io.pawl.ports.testkit.InMemoryCluster;
import io.pawl.ports.testkit.InMemoryLog;
import io.pawl.ports.testkit.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** One process of a member, from its start to its crash. Only its store outlives it. */
final class SimulatedProcess implements Scheduler, Entropy {
  /** How far a wall clock that has not jumped may be from the true time, in either direction. */
  static final Duration MAX_CLOCK_SKEW = Duration.ofMillis(100);

  /** What a correct wall clock shows when the simulation starts. */
  private static final long START_MILLIS = 1_700_000_000_000L;

  private static final Duration MAX_TASK_DELAY = Duration.ofMillis(1);

  private final World world;
  private final Member self;
  private final InMemoryStore store;
  private final InMemoryLog log;
  private final InMemoryMember member;
  private final CompletableFuture<Void> crashed = new CompletableFuture<>();

  private Duration clockSkew = Duration.ZERO;
  private Duration clockJump = Duration.ZERO;

  SimulatedProcess(World world, InMemoryCluster cluster, Member self, InMemoryStore store) {
    this.world = world;
    this.self = self;
    this.store = store;
    member =
        new InMemoryMember(
            List.of(TestFeatures.KV),
            self,
            store,
            applier -> cluster.start(self, applier),
            this,
            this);
    log = (InMemoryLog) member.replica.log();
    member.jobs.forEach(this::repeat);
    repeat(new Task(Replica.KEY_CHECK_INTERVAL, member.replica::adoptLatestKeys));
  }

  private void repeat(Task task) {
    Runnable runAndRepeat =
        () -> {
          task.action().run();
          repeat(task);
        };
    world.time().schedule(task.interval(), () -> execute(runAndRepeat));
  }

  /** Serves a request. Never completes if this process crashes first. */
  <T> CompletableFuture<Outcome<T>> serve(
      Caller caller, String idempotencyKey, Function<InMemoryMember, Operation<T>> operation) {
    Request request =
        new Request(
            caller, "TEST /", Optional.of(idempotencyKey), 0, this::execute, member.lease(caller));
    return member.serve(request, () -> operation.apply(member));
  }

  void crash() {
    crashed.complete(null);
    log.close();
  }

  void onCrash(Runnable action) {
    crashed.thenRun(() -> world.time().schedule(Duration.ZERO, action));
  }

  void setClockSkew(Duration clockSkew) {
    this.clockSkew = clockSkew;
  }

  void setClockJump(Duration clockJump) {
    this.clockJump = clockJump;
  }

  InMemoryStore copyOfStore() {
    InMemoryStore copy = new InMemoryStore();
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          copy.commit(Map.of(key, Optional.of(row)));
          return true;
        });
    return copy;
  }

  Member self() {
    return self;
  }

  InMemoryLog log() {
    return log;
  }

  InMemoryMember member() {
    return member;
  }

  /** The delay lets entries be applied between any two steps of a request. */
  private void execute(Runnable task) {
    world
        .time()
        .schedule(
            world.upTo(MAX_TASK_DELAY),
            () -> {
              if (!crashed.isDone()) {
                task.run();
              }
            });
  }

  @Override
  public long millis() {
    return START_MILLIS + world.now().plus(clockSkew).plus(clockJump).toMillis();
  }

  @Override
  public long nanos() {
    return world.time().nanos();
  }

  @Override
  public CompletableFuture<Void> after(Duration delay) {
    return world.time().after(delay);
  }

  @Override
  public <T> CompletableFuture<T> blocking(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, this::execute);
  }

  @Override
  public void fill(byte[] bytes) {
    world.random().nextBytes(bytes);
  }

  @Override
  public String toString() {
    return self.node();
  }
}
