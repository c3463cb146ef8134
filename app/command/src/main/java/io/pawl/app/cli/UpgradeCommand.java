// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.client.OperatorClient;
import io.pawl.core.internal.protocol.OperatorApi;
import java.util.List;
import picocli.CommandLine.Command;

/// `pawl upgrade`, the last step of a rolling upgrade. The cluster version says which features the
/// members may use.
@Command(
    description = {
      "Raise the cluster version, once every member runs the new release.",
      "This enables the new features. Afterwards, members cannot be rolled back."
          + " If the command fails, run it again."
    },
    footer = "pawl upgrade")
final class UpgradeCommand extends ClusterCommand {
  private record Upgraded(int clusterVersion, boolean raised) {
    @Override
    public String toString() {
      return raised
          ? "upgraded: cluster version " + clusterVersion
          : "unchanged: cluster version %s is the highest that the running members support"
              .formatted(clusterVersion);
    }
  }

  @Override
  protected List<Upgraded> run(OperatorClient operator, Console console) {
    OperatorApi.Upgraded upgraded = operator.upgrade();
    return List.of(new Upgraded(upgraded.clusterVersion(), upgraded.raised()));
  }
}
