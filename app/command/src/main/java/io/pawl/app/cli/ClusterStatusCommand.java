// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.client.ClusterSurvey;
import io.pawl.app.client.OperatorClient;
import java.util.List;
import picocli.CommandLine.Command;

/// `pawl status`. It asks every address, because a single node may be partitioned from the others.
@Command(
    description = {
      "Show whether the cluster serves requests, and its warnings.",
      "Asks every address. Exits with code 10 without a quorum, and with code 11 if the addresses belong to different clusters."
    },
    footer = "pawl status")
final class ClusterStatusCommand extends ClusterCommand {
  @Override
  protected List<ClusterStatus> run(OperatorClient operator, Console console) {
    ClusterSurvey survey = survey(operator);
    return List.of(
        describeOneCluster(survey, console, cluster -> ClusterStatus.of(cluster, survey)));
  }
}
