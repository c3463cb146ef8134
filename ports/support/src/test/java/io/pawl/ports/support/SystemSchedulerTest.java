// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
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
}
