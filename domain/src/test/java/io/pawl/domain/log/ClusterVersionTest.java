// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.machine.Command;
import java.util.List;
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
    assertThatNoException()
        .isThrownBy(
            () -> ClusterVersion.SUPPORTED.requireSupported("A backup", ClusterVersion.SUPPORTED));
    assertThatThrownBy(
            () -> new ClusterVersion(0xffff).requireSupported("A backup", ClusterVersion.SUPPORTED))
        .hasMessageStartingWith(
            "RELEASE_TOO_OLD: A backup requires cluster version 255 (application 255)");
  }

  @Test
  void neither_part_makes_up_for_the_other_and_an_upgrade_lowers_neither() {
    ClusterVersion core = new ClusterVersion(5);
    ClusterVersion application = ClusterVersion.ofApplication(1);
    InMemoryMachine machine = InMemoryMachine.withRegistry();

    machine.execute(new Command.Upgrade(core, List.of())).orThrow();
    machine.execute(new Command.Upgrade(application, List.of())).orThrow();

    assertThat(machine.view().clusterVersion()).isEqualTo(new ClusterVersion(0x0105));
    assertThatThrownBy(() -> core.requireSupported("A backup", application))
        .hasMessageContaining("version 5, but this release supports only 4 (application 1).");
    assertThatThrownBy(() -> application.requireSupported("A backup", core))
        .hasMessageContaining("version 4 (application 1), but this release supports only 5.");
  }
}
