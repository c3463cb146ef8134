// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.util.stream.Collectors.joining;

import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.MemberWarnings;
import io.pawl.app.client.ClusterSurvey;
import io.pawl.app.client.SurveyedCluster;
import io.pawl.core.internal.protocol.MemberApi;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.IExitCodeGenerator;

/// The result of `pawl status`: the state of a cluster, as its members report it. The components
/// are the fields that `--json` prints.
///
/// @param leader empty without a quorum
/// @param members 0 if no node has listed its members
/// @param problems why nodes are not ready
/// @param writesRefused why the cluster serves only reads, if that is so
record ClusterStatus(
    boolean quorum,
    String database,
    Optional<String> leader,
    int members,
    List<String> problems,
    Optional<String> writesRefused,
    List<String> warnings)
    implements IExitCodeGenerator {

  static ClusterStatus of(SurveyedCluster cluster, ClusterSurvey survey) {
    List<MemberApi.MemberReport> members = cluster.list().members();
    Optional<String> leader = cluster.list().leader();
    Stream<String> memberProblems =
        members.stream().flatMap(it -> it.problem().map(text -> it.name() + ": " + text).stream());
    return new ClusterStatus(
        leader.isPresent(),
        cluster.id().database().toString(),
        leader,
        members.size(),
        Stream.concat(memberProblems, survey.problems().stream()).toList(),
        members.stream().flatMap(it -> it.writesRefused().stream()).findFirst(),
        MemberWarnings.lines(members));
  }

  @Override
  public int getExitCode() {
    return (quorum ? ExitCode.OK : ExitCode.NO_QUORUM).code();
  }

  @Override
  public String toString() {
    if (members == 0) {
      return "Cluster:   unknown, because no node has listed its members"
          + labeled("Problem:", problems);
    }
    return """
    Cluster:   %s
    Database:  %s
    Leader:    %s
    Members:   %s%s%s\
    """
        .formatted(
            describeService(),
            database,
            leader.orElse("none"),
            members,
            labeled("Problem:", problems),
            labeled("Warning:", warnings));
  }

  private String describeService() {
    return quorum
        ? writesRefused.map(reason -> "serving reads. " + reason).orElse("serving")
        : "no quorum. This is what the reachable nodes last knew, and may be out of date.";
  }

  /// Formats lines that continue a status, each under the same label.
  private static String labeled(String label, List<String> lines) {
    return lines.stream().map(line -> "\n%-11s%s".formatted(label, line)).collect(joining());
  }
}
