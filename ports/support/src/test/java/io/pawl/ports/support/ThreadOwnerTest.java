// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ThreadOwnerTest {
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  private final ThreadOwner threads = new ThreadOwner();

  @AfterEach
  void close() {
    threads.close();
  }

  @Test
  void a_periodic_task_runs_again_after_it_has_failed() {
    CountDownLatch runs = new CountDownLatch(2);
    Runnable failsOnce =
        () -> {
          runs.countDown();
          if (runs.getCount() == 1) {
            throw new IllegalStateException("Injected failure.");
          }
        };
    Executor pool = threads.pool(ThreadRole.BACKGROUND, 1);

    try (RecordedLog log = new RecordedLog(ThreadOwner.class)) {
      threads.repeat(pool, MOMENT, MOMENT, failsOnce);

      Uninterruptibles.awaitUninterruptibly(runs);
      assertThat(log.messages()).containsExactly("A background task failed, and will run again.");
    }
  }

  @Test
  void a_timer_fires_while_every_thread_is_blocked_and_closing_ends_every_task() {
    Executor pool = threads.pool(ThreadRole.BACKGROUND, 4);
    List<CompletableFuture<Void>> tasks =
        Stream.generate(() -> runAsync(ThreadOwnerTest::awaitInterrupt, pool)).limit(20).toList();
    CompletableFuture<Void> distant = threads.after(Duration.ofDays(1));

    threads.after(MOMENT).join();
    assertThat(tasks).noneMatch(CompletableFuture::isDone);
    threads.close();

    assertThat(tasks).allMatch(CompletableFuture::isDone);
    assertThat(distant).isCancelled();
    assertThat(threads.after(Duration.ofDays(1))).isCancelled();
    assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    assertThatThrownBy(() -> threads.pool(ThreadRole.BACKGROUND, 1))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void closing_waits_for_a_task_that_it_has_interrupted() {
    Thread slowToStop =
        threads.start(
            ThreadRole.SCRUB,
            () -> {
              awaitInterrupt();
              Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(50));
            });

    threads.close();

    assertThat(slowToStop.isAlive()).isFalse();
  }

  @Test
  void a_task_can_close_its_own_owner() {
    CompletableFuture<Boolean> isInterrupted =
        supplyAsync(
            () -> {
              threads.close();
              return Thread.interrupted();
            },
            threads.pool(ThreadRole.LIFECYCLE, 1));

    assertThat(isInterrupted.join()).isFalse();
  }

  @Test
  void a_prestarted_thread_exists_before_its_first_task() {
    Executor pool = threads.prestartedThread(ThreadRole.SYNC_MARK);
    Set<Thread> existing = Thread.getAllStackTraces().keySet();

    assertThat(existing).contains(supplyAsync(Thread::currentThread, pool).join());
  }

  @Test
  void only_a_node_its_halt_and_an_operation_keep_the_jvm_running() {
    assertThat(ThreadRole.values())
        .filteredOn(role -> !threads.start(role, () -> {}).isDaemon())
        .containsExactly(ThreadRole.LIFECYCLE, ThreadRole.HALT, ThreadRole.OPERATION);
  }

  @Test
  void closing_lets_a_task_that_writes_files_finish_without_an_interrupt() {
    CompletableFuture<Void> closing = threads.after(Duration.ofDays(1)).exceptionally(any -> null);
    CompletableFuture<Boolean> isInterrupted =
        supplyAsync(
            () -> {
              closing.join();
              Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(50));
              return Thread.interrupted();
            },
            threads.pool(ThreadRole.SNAPSHOT, 1));

    threads.close();

    assertThat(isInterrupted).isCompletedWithValue(false);
  }

  @Test
  void an_applications_code_is_neither_interrupted_nor_refused() {
    Executor pool = threads.elasticPool(ThreadRole.CALLBACK, 10);
    CompletableFuture<Void> closed = new CompletableFuture<>();
    CompletableFuture<Boolean> isInterrupted =
        supplyAsync(
            () -> {
              closed.join();
              return Thread.interrupted();
            },
            pool);

    threads.close();
    Thread late = supplyAsync(Thread::currentThread, pool).join();
    closed.complete(null);

    assertThat(isInterrupted.join()).isFalse();
    Uninterruptibles.joinUninterruptibly(late);
  }

  @Test
  void a_task_does_not_see_the_thread_local_variables_of_a_caller() {
    Executor pool = threads.elasticPool(ThreadRole.FUNCTION, 1);
    TENANT.set("first caller");
    try {
      assertThat(supplyAsync(() -> TENANT.get() == null, pool).join()).isTrue();
    } finally {
      TENANT.remove();
    }
  }

  @Test
  void a_thread_has_the_name_of_its_role_and_the_class_loader_of_its_owner() {
    Executor pool = threads.pool(ThreadRole.FUNCTION, 1);
    Thread caller = Thread.currentThread();
    ClassLoader ownersLoader = caller.getContextClassLoader();
    caller.setContextClassLoader(ClassLoader.getPlatformClassLoader());
    try {
      Thread thread = supplyAsync(Thread::currentThread, pool).join();

      assertThat(thread.getName()).isEqualTo(ThreadRole.FUNCTION.prefix() + "-0");
      assertThat(thread.getContextClassLoader()).isSameAs(ownersLoader);
    } finally {
      caller.setContextClassLoader(ownersLoader);
    }
  }

  /// The callbacks of `orTimeout` run on one thread, which the whole JVM shares.
  @Test
  void a_timer_fires_while_an_applications_timeout_callback_waits_for_it() {
    CompletableFuture<Void> call = new CompletableFuture<>();
    CompletableFuture<Void> fallback = call.exceptionally(timeout -> threads.after(MOMENT).join());

    call.orTimeout(1, TimeUnit.MILLISECONDS);

    assertThat(fallback).succeedsWithin(Duration.ofSeconds(20));
  }

  @Test
  void a_periodic_task_that_blocks_does_not_stop_the_others() {
    SystemScheduler scheduler =
        new SystemScheduler(InstantSource.system(), threads, ThreadRole.BACKGROUND);
    CountDownLatch isBlocked = new CountDownLatch(1);
    CountDownLatch runs = new CountDownLatch(2);
    Runnable blocks =
        () -> {
          isBlocked.countDown();
          awaitInterrupt();
        };
    scheduler.repeat(blocks, MOMENT);
    Uninterruptibles.awaitUninterruptibly(isBlocked);

    scheduler.repeat(runs::countDown, MOMENT);

    assertThat(Uninterruptibles.awaitUninterruptibly(runs, Duration.ofSeconds(20))).isTrue();
  }

  @Test
  void the_monotonic_clock_advances_although_the_wall_clock_stands_still() {
    InstantSource stopped = InstantSource.fixed(Instant.ofEpochMilli(7));
    SystemScheduler scheduler = new SystemScheduler(stopped, threads, ThreadRole.BACKGROUND);
    long start = scheduler.nanos();

    scheduler.after(MOMENT).join();

    assertThat(scheduler.nanos() - start).isGreaterThanOrEqualTo(MOMENT.toNanos());
    assertThat(scheduler.millis()).isEqualTo(7);
  }

  private static void awaitInterrupt() {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
  }
}
