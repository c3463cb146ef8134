// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class OrderingProperties {
  @Property
  void cluster_versions_compare_by_their_number(
      @ForAll @IntRange(min = 1, max = 3) int a, @ForAll @IntRange(min = 1, max = 3) int b) {
    assertThat(new ClusterVersion(a).isAfter(new ClusterVersion(b))).isEqualTo(a > b);
    assertThat(new ClusterVersion(a).isAtLeast(new ClusterVersion(b))).isEqualTo(a >= b);
  }

  @Property
  void a_position_follows_another_by_its_index_alone(
      @ForAll @IntRange(max = 2) int term, @ForAll @IntRange(max = 2) int index) {
    assertThat(new LogPosition(term, index).isAfter(new LogPosition(1, 1))).isEqualTo(index > 1);
  }

  @Example
  void a_release_refuses_only_later_cluster_versions() {
    ClusterVersion next = new ClusterVersion(ClusterVersion.SUPPORTED.value() + 1);

    ClusterVersion.SUPPORTED.requireSupported("The store");
    assertThatThrownBy(() -> next.requireSupported("The store"))
        .hasMessageContaining("requires cluster version " + next.value());
  }
}
