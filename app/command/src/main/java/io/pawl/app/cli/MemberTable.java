// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.collect.Iterables;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.MemberWarnings;
import io.pawl.app.cli.command.TextTable;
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
import picocli.CommandLine.IExitCodeGenerator;

/// The result of `pawl members list`. The components are the fields that `--json` prints, and
/// [#toString] shows the most useful ones as a table, with notes below it.
///
/// @param leader null without a quorum
/// @param newest the members with the most recent log. Empty while there is a quorum
/// @param problems what is wrong at the addresses that have no member
record MemberTable(
    @Nullable String leader,
    boolean quorum,
    List<String> newest,
    List<Member> members,
    List<String> warnings,
    List<String> problems)
    implements IExitCodeGenerator {
  /// One member, as its [MemberApi.MemberReport] describes it. A field is null if the member is
  /// down, or has nothing to report.
  ///
  /// @param certificateDays the days until its certificate expires
  /// @param detail why it is down or not ready
  record Member(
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
          member.isUp(),
          member.cluster().orElse(null),
          member.cluster().map(id -> ClusterId.parse(id).database().toString()).orElse(null),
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
          member.problem().orElse(null));
    }

    @Nullable String describeClusterVersion() {
      return Objects.equals(clusterVersion, supportedVersion)
          ? Objects.toString(clusterVersion, null)
          : "%s (supports %s)".formatted(clusterVersion, supportedVersion);
    }
  }

  static MemberTable of(MemberApi.MemberList list, List<String> problems) {
    Optional<String> leader = list.leader();
    List<String> newest =
        leader.isPresent()
            ? List.of()
            : withNewestLog(list.members()).stream().map(MemberApi.MemberReport::name).toList();
    List<Member> members = list.members().stream().map(Member::of).toList();
    return new MemberTable(
        leader.orElse(null),
        leader.isPresent(),
        newest,
        members,
        MemberWarnings.lines(list.members()),
        problems);
  }

  @Override
  public int getExitCode() {
    return (quorum ? ExitCode.OK : ExitCode.NO_QUORUM).code();
  }

  @Override
  public String toString() {
    StringJoiner lines = new StringJoiner("\n").add(table());
    firstReported(Member::database).ifPresent(id -> lines.add("Database ID: " + id));
    namesByDetail().forEach((detail, names) -> lines.add(names + ": " + detail));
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

  private String table() {
    return TextTable.format(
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
  }

  /// Maps each reason for being down or not ready to the names of its members, joined by commas.
  private Map<String, String> namesByDetail() {
    Map<String, String> namesByDetail = new LinkedHashMap<>();
    for (Member member : members) {
      if (member.detail() != null) {
        namesByDetail.merge(member.detail(), member.name(), (names, name) -> names + ", " + name);
      }
    }
    return namesByDetail;
  }

  /// Returns the first value that any member reports, for a field that concerns the whole cluster.
  private Optional<String> firstReported(Function<Member, @Nullable String> field) {
    return members.stream().map(field).filter(Objects::nonNull).findFirst();
  }

  /// Returns the reachable members that have the most recent log, by last term and then index.
  private static List<MemberApi.MemberReport> withNewestLog(List<MemberApi.MemberReport> members) {
    Optional<LogPosition> newest =
        members.stream().flatMap(member -> member.last().stream()).max(LogPosition.BY_RECENCY);
    return members.stream()
        .filter(member -> newest.isPresent() && member.last().equals(newest))
        .toList();
  }
}
