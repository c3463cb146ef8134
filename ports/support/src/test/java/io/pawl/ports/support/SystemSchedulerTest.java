// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SystemSchedulerTest {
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

    try (SystemScheduler scheduler = new SystemScheduler(InstantSource.system())) {
      var unused = scheduler.repeat(failsOnce, Duration.ofMillis(1));

      assertThat(Uninterruptibles.awaitUninterruptibly(runs, Duration.ofMinutes(2))).isTrue();
    }
  }

  @Test
  void a_timer_fires_while_every_thread_is_blocked_and_closing_interrupts_them() {
    CountDownLatch started = new CountDownLatch(1);
    List<CompletableFuture<Boolean>> tasks;

    try (SystemScheduler scheduler = new SystemScheduler(InstantSource.system())) {
      tasks =
          Stream.generate(() -> scheduler.blocking(() -> awaitInterrupt(started)))
              .limit(20)
              .toList();
      Uninterruptibles.awaitUninterruptibly(started);

      assertThat(scheduler.after(Duration.ofMillis(1))).succeedsWithin(Duration.ofMinutes(2));
      assertThat(tasks).noneMatch(CompletableFuture::isDone);
    }

    assertThat(tasks).anyMatch(CompletableFuture::isDone);
  }

  /** The callbacks of {@code orTimeout} run on one thread, which the whole JVM shares. */
  @Test
  void a_timer_fires_while_an_applications_timeout_callback_waits_for_it() {
    try (SystemScheduler scheduler = new SystemScheduler(InstantSource.system())) {
      CompletableFuture<Void> call = new CompletableFuture<>();
      CompletableFuture<Void> fallback =
          call.exceptionally(timeout -> scheduler.after(Duration.ofMillis(1)).join());

      var unused = call.orTimeout(1, TimeUnit.MILLISECONDS);

      assertThat(fallback).succeedsWithin(Duration.ofSeconds(20));
    }
  }

  private static boolean awaitInterrupt(CountDownLatch started) {
    started.countDown();
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
    return true;
  }

  @Test
  void the_monotonic_clock_advances_although_the_wall_clock_stands_still() {
    try (SystemScheduler scheduler =
        new SystemScheduler(InstantSource.fixed(Instant.ofEpochMilli(7)))) {
      long start = scheduler.nanos();

      scheduler.after(Duration.ofMillis(1)).join();

      assertThat(scheduler.nanos() - start).isGreaterThanOrEqualTo(1_000_000);
      assertThat(scheduler.millis()).isEqualTo(7);
    }
  }
}
