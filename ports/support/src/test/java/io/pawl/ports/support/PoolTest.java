// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PoolTest {
  private static final int PARALLELISM = 2;
  private static final int LIMIT = Pool.GROWTH + 6;

  private final List<Thread> started = new CopyOnWriteArrayList<>();
  private final AtomicBoolean canStartThreads = new AtomicBoolean(true);
  private final AtomicInteger refusals = new AtomicInteger();
  private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
  private Pool pool = newPool(Duration.ofDays(1));

  @AfterEach
  void endThreads() {
    unblocked.complete(null);
    pool.keepIdleThreads(false);
    started.forEach(Uninterruptibles::joinUninterruptibly);
  }

  @Test
  void sequential_tasks_share_a_few_threads() {
    for (int i = 0; i < 1000; i++) {
      runAsync(() -> {}, pool).join();
      await(this::isIdle);
    }

    // A loaded machine can delay a worker until its task is overdue, and so gets another one.
    assertThat(started).hasSizeLessThan(Pool.GROWTH / 4);
  }

  @Test
  void a_task_stays_queued_until_a_thread_can_be_started_and_that_is_logged_once() {
    try (RecordedLog log = new RecordedLog(Pool.class)) {
      canStartThreads.set(false);
      CompletableFuture<Void> task = runAsync(() -> {}, pool);
      await(() -> refusals.get() >= 3);

      canStartThreads.set(true);

      task.join();
      assertThat(log.messages()).singleElement().asString().contains("ulimit -u");
    }
  }

  @Test
  void a_prestarted_pool_either_fails_at_once_or_works_during_a_shortage() {
    pool.prestart();
    canStartThreads.set(false);

    runAsync(() -> {}, pool).join();
    assertThatThrownBy(newPool(Duration.ofDays(1))::prestart).isInstanceOf(OutOfMemoryError.class);
  }

  @Test
  void the_pool_shrinks_after_a_burst_but_keeps_a_thread_for_a_shortage() {
    pool = newPool(Duration.ofMillis(1));
    List<CompletableFuture<Void>> burst = submit(LIMIT, unblocked::join);
    await(() -> started.size() == LIMIT);
    unblocked.complete(null);
    burst.forEach(CompletableFuture::join);

    await(() -> started.stream().filter(Thread::isAlive).count() <= 1);
    canStartThreads.set(false);

    runAsync(() -> {}, pool).join();
  }

  @Test
  void blocked_tasks_take_no_more_threads_than_the_limit() {
    List<CompletableFuture<Void>> tasks = submit(2 * LIMIT, unblocked::join);
    await(() -> started.size() >= LIMIT);
    unblocked.complete(null);

    tasks.forEach(CompletableFuture::join);
    assertThat(started).hasSize(LIMIT);
  }

  @Test
  void a_queue_that_keeps_moving_gets_more_threads_if_its_tasks_wait_too_long() {
    Semaphore returns = new Semaphore(0);
    int backlog = 5_000;
    List<CompletableFuture<Void>> tasks = submit(backlog, returns::acquireUninterruptibly);

    // Some task starts at almost every check.
    for (int i = LIMIT; i < backlog && started.size() < LIMIT; i++) {
      returns.release();
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(1));
    }
    int threads = started.size();
    returns.release(backlog);
    tasks.forEach(CompletableFuture::join);

    assertThat(threads).isEqualTo(LIMIT);
  }

  @Test
  void a_task_inherits_neither_an_interrupt_nor_a_failure_from_another() {
    for (int i = 0; i < LIMIT; i++) {
      pool.execute(() -> {
        throw new IllegalStateException("Injected.");
      });
    }
    AtomicInteger running = new AtomicInteger();
    List<CompletableFuture<Void>> tasks =
        submit(
            2 * LIMIT,
            () -> {
              assertThat(Thread.interrupted()).isFalse();
              running.incrementAndGet();
              unblocked.join();
              Thread.currentThread().interrupt();
            });
    // No further thread can start, so the remaining tasks follow an interrupted one.
    await(() -> running.get() == LIMIT);
    unblocked.complete(null);

    tasks.forEach(CompletableFuture::join);
  }

  private Pool newPool(Duration keepAlive) {
    return new Pool(this::startThread, PARALLELISM, LIMIT, keepAlive);
  }

  private void startThread(Runnable task) {
    if (!canStartThreads.get()) {
      refusals.incrementAndGet();
      throw new OutOfMemoryError("unable to create native thread");
    }
    Thread thread = new Thread(task);
    thread.setUncaughtExceptionHandler((dead, injected) -> {});
    started.add(thread);
    thread.start();
  }

  private List<CompletableFuture<Void>> submit(int count, Runnable task) {
    return Stream.generate(() -> runAsync(task, pool)).limit(count).toList();
  }

  private boolean isIdle() {
    return started.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING);
  }

  /// The test's timeout ends this wait. The test kit has a better one, but depends on this module.
  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofNanos(100_000));
    }
  }
}
