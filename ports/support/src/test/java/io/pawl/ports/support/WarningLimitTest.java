// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WarningLimitTest {
  /// A ticker can start at any value.
  private long nanos = 1L << 40;

  private final WarningLimit limit =
      new WarningLimit(
          new Ticker() {
            @Override
            public long read() {
              return nanos;
            }
          });

  @Test
  void a_subject_is_permitted_once_in_each_period() {
    assertThat(limit.permits("n1", "expired")).isTrue();
    assertThat(limit.permits("n1", "expired")).isFalse();
    assertThat(limit.permits("n2", "expired")).isTrue();

    nanos += WarningLimit.PERIOD.toNanos();

    assertThat(limit.permits("n1", "expired")).isTrue();
  }

  @Test
  void a_peer_gains_little_by_varying_the_subject() {
    assertThat(IntStream.range(0, 1000).filter(subject -> limit.permits(subject)).count())
        .isEqualTo(WarningLimit.MAX_SUBJECTS);
  }
}
