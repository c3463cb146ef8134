// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RepairLimitsTest {
  private static final Duration PROBATION = Duration.ofDays(1);

  private long now;
  private final RepairLimits limits = new RepairLimits(PROBATION, () -> now);

  @Test
  void incidentsThatAreFarApartNeverAddUp() {
    for (int incident = 0; incident < 10; incident++) {
      assertThat(limits.tryLocalRepair()).isTrue();
      limits.onSuspended();
      assertThat(limits.isExhausted()).isFalse();
      stayHealthy(PROBATION);
    }
  }

  @Test
  void neitherShortHealthyPeriodsNorTheTimeSpentOnRepairsCount() {
    for (int incident = 0; incident < 3; incident++) {
      stayHealthy(PROBATION.minusSeconds(1));
      assertThat(limits.tryLocalRepair()).isTrue();
      limits.onSuspended();
      now += PROBATION.toNanos();
    }

    assertThat(limits.tryLocalRepair()).isFalse();
    assertThat(limits.isExhausted()).isTrue();
  }

  private void stayHealthy(Duration duration) {
    limits.onHealthy();
    now += duration.toNanos();
    limits.onHealthy();
  }
}
