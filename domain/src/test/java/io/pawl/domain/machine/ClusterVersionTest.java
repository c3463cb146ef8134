// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class ClusterVersionTest {
  @Property
  void versions_are_ordered_by_their_number(
      @ForAll @IntRange(min = 1, max = 3) int left, @ForAll @IntRange(min = 1, max = 3) int right) {
    ClusterVersion version = new ClusterVersion(left);
    ClusterVersion other = new ClusterVersion(right);

    assertThat(version.isAfter(other)).isEqualTo(left > right);
    assertThat(version.isAtLeast(other)).isEqualTo(left >= right);
    assertThat(version.max(other).value()).isEqualTo(Math.max(left, right));
  }

  @Test
  void a_version_is_a_positive_16_bit_number() {
    assertThatIllegalArgumentException().isThrownBy(() -> new ClusterVersion(0));
    assertThatIllegalArgumentException().isThrownBy(() -> new ClusterVersion(0x1_0000));
  }

  @Test
  void a_release_refuses_data_of_a_later_version() {
    assertThatNoException().isThrownBy(() -> ClusterVersion.SUPPORTED.requireSupported("A backup"));
    assertThatThrownBy(() -> new ClusterVersion(0xffff).requireSupported("A backup"))
        .hasMessageStartingWith("RELEASE_TOO_OLD: A backup requires cluster version 65535");
  }

  @Test
  void a_release_refuses_the_data_of_pawl_5() {
    assertThatNoException().isThrownBy(() -> ClusterVersion.V7.requireOpenable("The directory"));
    assertThatThrownBy(() -> new ClusterVersion(6).requireOpenable("The directory"))
        .hasMessageStartingWith("CLUSTER_TOO_OLD: The directory is from before Pawl 6.0");
  }
}
