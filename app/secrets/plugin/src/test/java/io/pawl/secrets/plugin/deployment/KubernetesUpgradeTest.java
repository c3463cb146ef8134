// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the previous release with its own image and chart, and upgrades it to this one. */
@Tag("deployment")
final class KubernetesUpgradeTest {
  private static final String PREVIOUS = "5.0.0";

  @Test
  void an_upgrade_fails_no_write_and_can_be_rolled_back(@TempDir Path home) throws IOException {
    try (HelmRelease release = new HelmRelease(home)) {
      Workstation workstation = release.workstation();
      workstation.run(workstation.kubernetesGuide("docker build"));
      installPrevious(release);
      List<String> members = release.memberIds();
      SteadyWrites writes = new SteadyWrites(release);
      Runnable upgrade = () -> workstation.run(workstation.kubernetesGuide("--reset-then-reuse"));
      Runnable rollback =
          () -> workstation.run("REVISION=1\n" + workstation.kubernetesGuide("helm rollback"));

      writes.assertUndisturbedBy("Upgrade", upgrade);
      assertThat(releasesOf(release)).hasSize(3).doesNotContain(PREVIOUS);

      writes.assertUndisturbedBy("Rollback", rollback);
      assertThat(releasesOf(release)).hasSize(3).containsOnly(PREVIOUS);

      writes.assertUndisturbedBy("Second upgrade", upgrade);
      writes.assertUndisturbedBy("Setting the database ID", release::setDatabaseId);
      assertThat(release.memberIds()).isEqualTo(members);
      assertThat(release.operate("pawl get secret/app/db/password")).isEqualTo("s3cret");
    }
  }

  private static void installPrevious(HelmRelease release) {
    Workstation workstation = release.workstation();
    workstation.useCheckout(Path.of(Setting.PREVIOUS_CHECKOUT.value()));
    workstation.run(
        workstation
            .kubernetesGuide("docker build")
            .replaceAll(workstation.id() + ":\\S+", workstation.id() + ":previous"));
    release.install("--set image.tag=previous");
    workstation.useCheckout(Workstation.currentCheckout());
  }

  private static List<String> releasesOf(HelmRelease release) {
    return release.members().stream().map(member -> member.version().orElseThrow()).toList();
  }
}
