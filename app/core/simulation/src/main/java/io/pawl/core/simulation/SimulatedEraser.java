// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.keys.StoreEraser;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.store.RewritePacer;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.log.LogMaintenance;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Erases old keys from a process's store by rewriting it. As the [RewritePacer] of that rewrite,
/// it pauses in virtual time between the batches of rows, so that the cluster can commit or crash
/// there.
final class SimulatedEraser implements StoreEraser, RewritePacer {
  /// Long enough for a few writes.
  private static final Duration MAX_PAUSE = Duration.ofMillis(50);

  private final World world;
  private final LocalStore store;
  private final Runnable proposeNoop;
  private boolean isRewriting;
  private boolean isStopped;

  SimulatedEraser(World world, LocalStore store, Runnable proposeNoop) {
    this.world = world;
    this.store = store;
    this.proposeNoop = proposeNoop;
  }

  /// Nothing prevents a simulated member from erasing its store.
  @Override
  public void check() {}

  @Override
  public void erase(LogMaintenance log) {
    awaitNoRewrite();
    isRewriting = true;
    try {
      store.rewriteIfOutdated(this);
    } catch (RuntimeException e) {
      if (!isStopped) {
        world.fail(new AssertionError("A rewrite of the store has failed: " + e, e));
      }
      throw e;
    } finally {
      isRewriting = false;
    }
  }

  /// Often adds a commit, because the application's own rarely coincide with a rewrite.
  @Override
  public void beforeBatch() {
    if (world.random().nextBoolean()) {
      proposeNoop.run();
    }
    pause();
  }

  @Override
  public void awaitReaders() {
    pause();
  }

  private void pause() {
    CompletableFuture<Void> elapsed = world.time().after(world.randomUpTo(MAX_PAUSE));
    world.time().runUntil(() -> isStopped || elapsed.isDone());
    if (isStopped) {
      throw StoreError.STORE_CLOSED.fault("The node has crashed.");
    }
  }

  /// Ends any rewrite, without letting time pass.
  void stop() {
    isStopped = true;
    awaitNoRewrite();
  }

  /// Waits in virtual time. A paused rewrite holds the store's locks, and a thread that blocked on
  /// one of them would stop the whole simulation.
  private void awaitNoRewrite() {
    world.time().runUntil(() -> !isRewriting);
  }
}
