// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.infra;

import io.pawl.ports.testkit.Deadline;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SystemSchedulerTest {
  @Test
  void a_periodic_task_runs_again_after_it_has_failed() {
    AtomicInteger runs = new AtomicInteger();
    Runnable failsOnce =
        () -> {
          if (runs.incrementAndGet() == 1) {
            throw new IllegalStateException("Injected failure.");
          }
        };

    try (SystemScheduler scheduler = new SystemScheduler(InstantSource.system())) {
      var unused = scheduler.repeat(failsOnce, Duration.ofMillis(1));

      Deadline.await(() -> runs.get() > 1);
    }
  }
}
