// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.server.Server;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.Command;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class ClusterVersionProperties {
  @Property
  void the_cluster_version_is_the_highest_target_so_far(
      @ForAll @Size(max = 5) List<@IntRange(min = 1, max = 4) Integer> targets) {
    TestState state = TestState.bootstrapped(Server.catalogOf(List.of()));
    int highest = 1;
    for (int target : targets) {
      state.execute(new Command.Upgrade(new ClusterVersion(target), List.of()));
      highest = Math.max(highest, target);

      assertThat(state.view().clusterVersion().value()).isEqualTo(highest);
    }
  }
}
