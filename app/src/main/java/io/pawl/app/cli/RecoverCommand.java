// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.secrets.client.PawlClient;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    description = {
      "Restart a cluster from one member's data, after a move or the loss of its quorum.",
      "The first node in --addr becomes the first member of a new cluster, with all its"
          + " data. It refuses if that could lose an acknowledged write. The members that it can"
          + " reach leave the old cluster for good, and join the new one."
    },
    footer = "pawl recover --addr http://127.0.0.1:8001 --yes")
final class RecoverCommand extends ClusterCommand {
  @Option(
      names = "--yes",
      description = "Perform the recovery. Without --yes, only compare the members' logs.")
  private boolean yes;

  @Option(
      names = "--force",
      description =
          "Accept the loss of the writes that only unreachable or damaged members have. The database"
              + " gets a new ID. Afterwards, start the other nodes with empty data directories, and keep their old ones. Implies --yes.")
  private boolean force;

  /** The members in {@code damaged} have later entries, which may not be readable. */
  private record RecoveryPlan(
      String member, String address, LogPosition last, List<String> missing, List<String> damaged) {

    /** Prefers a complete log, because only a replay shows how much a damaged member has. */
    static RecoveryPlan of(List<MemberApi.MemberReport> members) {
      List<MemberStatus> reachable =
          members.stream()
              .filter(it -> it.state().equals("up"))
              .map(MemberApi.MemberReport::toStatus)
              .toList();
      Comparator<MemberStatus> byLog =
          Comparator.comparing(it -> it.log().last(), LogPosition.BY_RECENCY);
      MemberStatus best =
          reachable.stream()
              .filter(it -> it.log().role().hasCompleteLog())
              .max(byLog)
              .or(() -> reachable.stream().max(byLog))
              .orElseThrow(() -> ClusterError.NOT_INITIALIZED.fault("No reachable node has data."));
      return new RecoveryPlan(
          best.member().node(),
          best.member().clientAddress(),
          best.log().last(),
          members.stream()
              .filter(it -> it.state().equals("down"))
              .map(MemberApi.MemberReport::name)
              .toList(),
          reachable.stream()
              .filter(it -> byLog.compare(it, best) > 0)
              .map(it -> it.member().node())
              .toList());
    }

    @Override
    public String toString() {
      String exception =
          damaged.isEmpty()
              ? ""
              : ", except for damaged ones (%s), where a recovery may save more"
                  .formatted(String.join(", ", damaged));
      return """
        %s has the newest log of the reachable members%s. It ends at %s. Unreachable members: %s.
        To recover from it, run again with --yes, and with %s first in --addr.
        If unreachable or damaged members may have later writes, it takes --force, which loses them.\
        """
          .formatted(
              member,
              exception,
              last,
              missing.isEmpty() ? "none" : String.join(", ", missing),
              address);
    }
  }

  private record Recovered(
      String cluster, String database, String member, boolean mayHaveLostWrites) {
    private static final String LOSS =
        """

        The recovery was forced, so acknowledged writes may have been lost.
        The database has a new ID. Configure it on every node, including this one before it restarts.
        The other nodes join only if you start them with empty data directories.
        Keep their old directories, which may have the lost writes.\
        """;

    @Override
    public String toString() {
      return "%s is the first member of cluster %s.\nDatabase ID: %s%s"
          .formatted(member, cluster, database, mayHaveLostWrites ? LOSS : "");
    }
  }

  private record NothingToRecover(String leader) {
    @Override
    public String toString() {
      return "The cluster has a leader. There is nothing to recover.";
    }
  }

  /** Sends no token, because without a quorum no node can tell whether it was revoked. */
  @Override
  protected boolean usesToken() {
    return false;
  }

  @Override
  protected Stream<? extends Record> run(PawlClient pawl, Console console) {
    if (force) {
      // The node may finish the recovery even if this command fails or is interrupted.
      console.warn("A forced recovery may lose acknowledged writes, including revocations.");
    }
    if (yes || force) {
      OperatorApi.InitResponse response =
          force ? pawl.cluster().forceRecovery() : pawl.cluster().recover();
      if (!pawl.cluster().isApplication()) {
        warnOfSecrets(console);
      }
      String database = MemberCommands.databaseOf(response.cluster());
      return Stream.of(
          new Recovered(response.cluster(), database, pawl.cluster().status().name(), force));
    }
    MemberApi.MemberList survey = pawl.cluster().membersAfterElection();
    if (survey.leader().isPresent()) {
      return Stream.of(new NothingToRecover(survey.leader().get()));
    }
    return Stream.of(RecoveryPlan.of(survey.members()));
  }

  private void warnOfSecrets(Console console) {
    console.warn("Existing tokens remain valid. " + RestoreCommand.TRANSIT_WARNING);
    if (force) {
      console.warn(
          "Revoked access may be back. Review `pawl token list` and `pawl access list`, and repeat any recent revocation or denial. Set --database to the new ID.");
    }
  }
}
