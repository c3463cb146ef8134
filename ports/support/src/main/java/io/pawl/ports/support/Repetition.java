// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// A task that runs on a pool again and again, with a delay between the end of one run and the
/// start of the next. It repeats until it or its [ThreadOwner] is closed. Thread-safe.
///
/// A delay of a [#TICK] or more is shortened, by half at most, so that it ends on a multiple of the
/// tick. The timer's thread then wakes once for all tasks that are due, instead of once for each.
final class Repetition implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ThreadOwner.class.getName());
  private static final Duration TICK = Duration.ofMillis(100);

  private final ThreadOwner owner;
  private final Executor pool;
  private final Duration delay;
  private final Runnable task;
  private volatile CompletableFuture<Void> timer = new CompletableFuture<>();
  private volatile boolean isClosed;

  Repetition(ThreadOwner owner, Executor pool, Duration delay, Runnable task) {
    this.owner = owner;
    this.pool = pool;
    this.delay = delay;
    this.task = task;
  }

  void scheduleAfter(Duration wait) {
    CompletableFuture<Void> next = owner.after(wait);
    timer = next;
    // A concurrent close() may have canceled the previous timer instead of this one.
    if (isClosed) {
      next.cancel(false);
    }
    next.thenRun(() -> pool.execute(this::run));
  }

  private void run() {
    if (isOver()) {
      return;
    }
    try {
      task.run();
    } catch (RuntimeException e) {
      // The last run may find its resources closed.
      if (!isOver()) {
        LOG.log(System.Logger.Level.ERROR, "A background task failed, and will run again.", e);
      }
    }
    scheduleAfter(delayToTick());
  }

  private boolean isOver() {
    return isClosed || owner.isClosed();
  }

  private Duration delayToTick() {
    if (delay.compareTo(TICK) < 0) {
      return delay;
    }
    long pastTick = Math.floorMod(System.nanoTime() + delay.toNanos(), TICK.toNanos());
    Duration shortened = delay.minusNanos(pastTick);
    // After a late run, the next one must not follow at once.
    boolean isTooShort = shortened.compareTo(delay.dividedBy(2)) < 0;
    return isTooShort ? delay : shortened;
  }

  /// Does not wait for a run that is in progress.
  @Override
  public void close() {
    isClosed = true;
    timer.cancel(false);
  }
}
