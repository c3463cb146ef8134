// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RepairsTest {
  private static final Duration PROBATION = Duration.ofDays(1);

  private long now;
  private Repairs repairs = Repairs.NONE;

  @Test
  void incidents_that_are_far_apart_never_add_up() {
    for (int incident = 0; incident < 10; incident++) {
      assertThat(repairs.allowsLocalRepair()).isTrue();
      assertThat(repairs.allowsRestart()).isTrue();
      repairs = repairs.plusRestart().plusLocalRepair().plusSuspension();
      assertThat(repairs.allowsRejoin()).isTrue();
      stayHealthy(PROBATION);
    }
  }

  @Test
  void neither_short_healthy_periods_nor_the_time_spent_on_repairs_count() {
    for (int incident = 0; incident < 3; incident++) {
      stayHealthy(PROBATION.minusSeconds(1));
      assertThat(repairs.allowsLocalRepair()).isTrue();
      repairs = repairs.plusLocalRepair().plusSuspension();
      now += PROBATION.toNanos();
    }

    assertThat(repairs.allowsLocalRepair()).isFalse();
    assertThat(repairs.allowsRejoin()).isFalse();
  }

  private void stayHealthy(Duration duration) {
    repairs = repairs.healthyAt(now, PROBATION);
    now += duration.toNanos();
    repairs = repairs.healthyAt(now, PROBATION);
  }
}
