// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.service.cluster.DiskReserve;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiskReserveTest {
  @ParameterizedTest(name = "{1} of {0} MiB")
  @CsvSource({"64, 32", "4000, 512", "40000, 2000", "1000000, 4096"})
  void the_default_reserve_scales_with_the_disk_within_bounds(long disk, long reserve) {
    assertThat(DiskReserve.defaultFor(disk << 20)).isEqualTo(reserve << 20);
  }
}
