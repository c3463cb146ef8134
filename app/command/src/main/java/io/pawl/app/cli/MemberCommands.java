// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.client.ClusterSurvey;
import io.pawl.app.client.OperatorClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pawl members`, which lists and removes the cluster's members.
@Command(
    description = "List and remove the cluster's members.",
    footer = "pawl members list",
    subcommands = {MemberCommands.ListMembers.class, MemberCommands.Remove.class})
final class MemberCommands extends PawlCommand {

  @Command(
      name = "list",
      description = {
        "List the members, with their addresses, roles and replication progress.",
        "Asks every address, and waits for an election to end. Exits with code 10 unless a majority of the members then agrees"
            + " on a leader, and with code 11 if the addresses belong to different clusters."
      },
      footer = "pawl members list")
  static final class ListMembers extends ClusterCommand {

    @Override
    protected List<MemberTable> run(OperatorClient operator, Console console) {
      ClusterSurvey survey = survey(operator);
      return List.of(
          describeOneCluster(
              survey, console, cluster -> MemberTable.of(cluster.list(), survey.problems())));
    }
  }

  @Command(
      name = "remove",
      description = {
        "Remove a member from the cluster, even if it is down.",
        "The removed node halts and does not rejoin automatically. To replace a lost disk, remove its"
            + " member by ID. An empty node with the same name then joins by itself."
      },
      footer = "pawl members remove n3")
  static final class Remove extends ClusterCommand {
    @Parameters(
        paramLabel = "MEMBER",
        description =
            "The member's ID or name. Unlike a name, an ID never matches the member's replacement.")
    private String nameOrId = "";

    private record Removed(String member) {
      @Override
      public String toString() {
        return "removed: " + member;
      }
    }

    @Override
    protected List<Removed> run(OperatorClient operator, Console console) {
      operator.removeMember(nameOrId);
      return List.of(new Removed(nameOrId));
    }
  }
}
