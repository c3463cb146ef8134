// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.collect.Iterables;
import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.MemberWarnings;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.client.ClusterSurvey;
import io.pawl.app.client.OperatorClient;
import io.pawl.app.client.SurveyedCluster;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.peers.MemberStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Parameters;

/// Commands that manage a cluster's members.
final class MemberCommands {
  private MemberCommands() {}

  static String databaseOf(String cluster) {
    return ClusterId.parse(cluster).database().toString();
  }

  /// Returns the reachable members that have the most recent log, by last term and then index.
  private static List<MemberApi.MemberReport> withNewestLog(List<MemberApi.MemberReport> members) {
    Optional<LogPosition> newest =
        members.stream().flatMap(member -> member.last().stream()).max(LogPosition.BY_RECENCY);
    return members.stream()
        .filter(member -> newest.isPresent() && member.last().equals(newest))
        .toList();
  }

  @Command(
      description = "List and remove the cluster's members.",
      footer = "pawl members list",
      subcommands = {ListMembers.class, Remove.class})
  static final class Members extends PawlCommand {}

  @Command(
      name = "list",
      description = {
        "List the members, with their addresses, roles and replication progress.",
        "Asks every address, and waits for an election to end. Exits with code 10 unless a majority of the members then agrees"
            + " on a leader, and with code 11 if the addresses belong to different clusters."
      },
      footer = "pawl members list")
  static final class ListMembers extends ClusterCommand {

    private record Member(
        String name,
        String id,
        String address,
        String listen,
        boolean up,
        @Nullable String cluster,
        @Nullable String database,
        @Nullable String role,
        @Nullable String leader,
        @Nullable Long term,
        @Nullable Long applied,
        @Nullable Long committed,
        @Nullable LogPosition last,
        @Nullable String engine,
        @Nullable String version,
        @Nullable Integer supportedVersion,
        @Nullable Integer clusterVersion,
        @Nullable String kek,
        @Nullable String kekId,
        @Nullable Long certificateDays,
        @Nullable String writesRefused,
        List<MemberStatus.Warning> warnings,
        @Nullable String detail) {

      static Member of(MemberApi.MemberReport member) {
        return new Member(
            member.name(),
            member.id(),
            member.address(),
            member.listen(),
            member.state().equals("up"),
            member.cluster().orElse(null),
            member.cluster().map(MemberCommands::databaseOf).orElse(null),
            member.role().orElse(null),
            member.leader().filter(name -> !name.isEmpty()).orElse(null),
            member.term().orElse(null),
            member.applied().orElse(null),
            member.committed().orElse(null),
            member.last().orElse(null),
            member.engine().orElse(null),
            member.version().orElse(null),
            member.supportedVersion().orElse(null),
            member.clusterVersion().orElse(null),
            member.kek().map(MemberApi.KekInfo::kind).orElse(null),
            member.kek().map(kek -> Iterables.getFirst(kek.ids(), null)).orElse(null),
            member
                .certificateExpiry()
                .map(expiry -> Duration.between(Instant.now(), expiry).toDays())
                .orElse(null),
            member.writesRefused().orElse(null),
            member.warnings().orElse(List.of()),
            member.detail().or(member::waiting).filter(text -> !text.isEmpty()).orElse(null));
      }

      @Nullable String describeClusterVersion() {
        return Objects.equals(clusterVersion, supportedVersion)
            ? Objects.toString(clusterVersion, null)
            : "%s (supports %s)".formatted(clusterVersion, supportedVersion);
      }
    }

    /// Without a quorum, `newest` names the members whose logs are the most recent.
    private record ClusterStatus(
        @Nullable String leader,
        boolean quorum,
        List<String> newest,
        List<Member> members,
        List<String> warnings,
        List<String> problems)
        implements IExitCodeGenerator {

      static ClusterStatus of(MemberApi.MemberList survey, List<String> problems) {
        Optional<String> leader = survey.leader();
        List<String> newest =
            leader.isPresent()
                ? List.of()
                : withNewestLog(survey.members()).stream()
                    .map(MemberApi.MemberReport::name)
                    .toList();
        List<Member> members = survey.members().stream().map(Member::of).toList();
        return new ClusterStatus(
            leader.orElse(null),
            leader.isPresent(),
            newest,
            members,
            MemberWarnings.lines(survey.members()),
            problems);
      }

      @Override
      public int getExitCode() {
        return (quorum ? ExitCode.OK : ExitCode.NO_QUORUM).code();
      }

      @Override
      public String toString() {
        String table =
            TextTable.format(
                "MEMBER, ID, HTTP, LISTEN, ROLE, TERM, APPLIED, COMMITTED, LAST, ENGINE, RELEASE,"
                    + " CLUSTER VERSION, KEK",
                members,
                member ->
                    Arrays.asList(
                        member.name(),
                        member.id(),
                        member.address(),
                        member.listen(),
                        member.up() ? member.role() : "down",
                        member.term(),
                        member.applied(),
                        member.committed(),
                        member.last() == null ? null : member.last().toShortString(),
                        member.engine(),
                        member.version(),
                        member.describeClusterVersion(),
                        member.kekId()));
        Map<String, String> namesByDetail = new LinkedHashMap<>();
        for (Member member : members) {
          if (member.detail() != null) {
            namesByDetail.merge(
                member.detail(), member.name(), (names, name) -> names + ", " + name);
          }
        }
        StringJoiner lines = new StringJoiner("\n").add(table);
        firstReported(Member::database).ifPresent(id -> lines.add("Database ID: " + id));
        namesByDetail.forEach((detail, names) -> lines.add(names + ": " + detail));
        problems.forEach(lines::add);
        firstReported(Member::writesRefused).ifPresent(lines::add);
        warnings.forEach(warning -> lines.add("Warning from " + warning));
        if (!quorum && !members.isEmpty()) {
          lines.add(
              "The cluster has no quorum. Newest log: %s. This list is what the reachable nodes last knew, and may be out of date."
                  .formatted(String.join(", ", newest)));
        }
        return lines.toString();
      }

      /// Picks one report of a condition that concerns the whole cluster.
      private Optional<String> firstReported(Function<Member, @Nullable String> condition) {
        return members.stream().map(condition).filter(Objects::nonNull).findFirst();
      }
    }

    @Override
    protected List<ClusterStatus> run(OperatorClient operator, Console console) {
      ClusterSurvey survey = survey(operator);
      SurveyedCluster cluster =
          onlySide(survey, console, side -> ClusterStatus.of(side.list(), survey.problems()));
      return List.of(ClusterStatus.of(cluster.list(), survey.problems()));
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

  @Command(
      description = "Take a snapshot on the first reachable member in --addr, and compact its log.",
      footer = "pawl snapshot --addr https://n1.example.com:7211")
  static final class Snapshot extends ClusterCommand {
    private record SnapshotTaken(String member, long term, long index) {
      @Override
      public String toString() {
        return "%s: snapshot at term %s, index %s".formatted(member, term, index);
      }
    }

    @Override
    protected List<SnapshotTaken> run(OperatorClient operator, Console console) {
      String member = operator.status().name();
      LogPosition position = operator.takeSnapshot();
      return List.of(new SnapshotTaken(member, position.term(), position.index()));
    }
  }
}
