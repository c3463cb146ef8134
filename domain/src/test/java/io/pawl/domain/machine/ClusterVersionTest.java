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
  void a_release_applies_the_entries_of_one_version_that_it_does_not_open() {
    ClusterVersion previous = new ClusterVersion(5);

    assertThatThrownBy(() -> previous.requireOpenable("The backup"))
        .hasMessageStartingWith("CLUSTER_TOO_OLD: The backup has not reached cluster version 6.");
    assertThatNoException().isThrownBy(() -> previous.requireMinimum("The cluster"));
    assertThatThrownBy(() -> new ClusterVersion(4).requireMinimum("The cluster"))
        .hasMessageStartingWith("CLUSTER_TOO_OLD");
  }

  @Test
  void the_high_byte_of_version_4_does_not_make_it_a_later_version() {
    assertThat(ClusterVersion.ofStored(0x0704)).isEqualTo(new ClusterVersion(4));
    assertThat(ClusterVersion.ofStored(5)).isEqualTo(ClusterVersion.MINIMUM);
  }
}
