// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Transition;
import io.pawl.campaign.transition.Trigger;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.testkit.Deadline;
import java.time.Duration;
import java.util.Optional;

/** The cluster version is raised from the lowest to the highest that this build supports. */
public record Upgrade(Testbed cluster) implements Transition {

  @Override
  public void prepare() {
    awaitVersion(ClusterVersion.MINIMUM);
  }

  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofMillis(100));
    cluster.operator().run("POST", "/v1/cluster/upgrade", "");
  }

  @Override
  public void conclude() {
    awaitVersion(ClusterVersion.SUPPORTED);
  }

  private void awaitVersion(ClusterVersion version) {
    Optional<Integer> expected = Optional.of(version.value());
    for (MemberClient member : cluster.clients()) {
      Deadline.await(
          () -> "%s is at cluster version %s".formatted(member, version.value()),
          () ->
              member
                  .statusIfAvailable()
                  .flatMap(MemberApi.MemberReport::clusterVersion)
                  .equals(expected));
    }
  }
}
