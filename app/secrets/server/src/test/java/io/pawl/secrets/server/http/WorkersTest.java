// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.ports.testkit.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WorkersTest {
  private static final long TIME_SLICE_NANOS = Duration.ofMillis(3).toNanos();

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final CountDownLatch testEnded = new CountDownLatch(1);

  /** While a step computes, its thread gets one time slice between two checks. */
  private final AtomicLong slices = new AtomicLong();

  private volatile boolean isComputing = true;

  private final Workers workers =
      new Workers(1, timer, thread -> slices.addAndGet(isComputing ? 1 : 0) * TIME_SLICE_NANOS);

  @AfterEach
  void stop() {
    testEnded.countDown();
    workers.close();
    timer.shutdownNow();
  }

  @Test
  void a_long_step_gets_a_substitute_only_when_it_stops_using_the_cpu() {
    workers.execute(() -> Uninterruptibles.awaitUninterruptibly(testEnded));
    CompletableFuture<Void> next = CompletableFuture.runAsync(() -> {}, workers);

    Deadline.await(() -> slices.get() >= 10 || next.isDone());
    assertThat(next).isNotDone();

    isComputing = false;
    Deadline.join(next);
  }
}
