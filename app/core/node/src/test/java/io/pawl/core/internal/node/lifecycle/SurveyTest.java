// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.MemberStatus.Origin;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each member is written as `STATE[:TERM:INDEX]`. It is up, down, up without usable keys, up and
/// remembering a dead leader, copied, damaged, in a foreign cluster, or in a cluster that was
/// recovered from that position.
final class SurveyTest {
  private static final ClusterId CLUSTER = new ClusterId(1, 2);

  @ParameterizedTest
  @CsvSource({
    "up, true",
    "up up down, true",
    "up keyless down, true",
    "following down down, false",
    "up down down, false",
    "up copied damaged, false",
    "up down, false",
    "up up down down, false",
    "keyless keyless down, false",
  })
  void recovery_is_refused_while_a_majority_can_elect_a_leader(String members, boolean isRefused) {
    assertThat(Survey.runningMajority(statuses(members)).isPresent()).isEqualTo(isRefused);
  }

  /// The recovery starts from the first member.
  @ParameterizedTest
  @CsvSource({
    "copied,",
    "up damaged,",
    "up down, could be recovered separately: n1",
    "copied copied down,",
    "copied:2:5 copied:1:9 copied:2:4,",
    "copied copied foreign:9:9,",
    "copied:1:9 copied:2:5 down, n1 has a newer one",
    "copied:2:4 up:2:4 damaged:2:5, n2 is damaged",
    "copied:2:3 up:2:4 damaged:2:5, 'Recover on n1 instead, at a:1'",
    "copied down down, 'later writes: n1, n2'",
    "copied damaged foreign, 'later writes: n1, n2'",
    "damaged, later writes: n0",
  })
  void recovery_needs_the_newest_log_and_no_majority_left_out(String members, String refusal) {
    Optional<String> risk = Recovery.predictRisk(survey(members));

    if (refusal == null) {
      assertThat(risk).isEmpty();
    } else {
      assertThat(risk.orElseThrow()).contains(refusal);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "copied:2:5 foreign:2:5 copied:2:5,",
    "copied:2:5 recovered:2:5 copied:2:5, joins the new cluster automatically",
    "copied:2:6 recovered:2:5 copied:2:5, empty data directory",
    "up:2:4 recovered:2:5 down, empty data directory",
  })
  void a_cluster_is_recovered_only_once(String members, String action) {
    Fault fault = catchThrowableOfType(Fault.class, survey(members)::requireNotRecovered);

    if (action == null) {
      assertThat(fault).isNull();
    } else {
      assertThat(fault)
          .hasMessageStartingWith("ALREADY_RECOVERED: n1")
          .hasMessageContaining(action);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "up up copied,",
    "up foreign, n1 belongs to cluster",
    "recovered up, n1 missed the recovery",
    "recovered following, Decide which cluster to keep",
    "following recovered, Decide which cluster to keep",
    "copied recovered, joins the new cluster automatically",
  })
  void the_operator_is_told_about_nodes_in_another_cluster(String members, String advice) {
    Optional<String> actual = survey(members).advice();

    if (advice == null) {
      assertThat(actual).isEmpty();
    } else {
      assertThat(actual.orElseThrow()).contains(advice);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "copied up, true",
    "copied foreign, true",
    "recovered up, true",
    "copied later, false"
  })
  void a_recovery_cannot_rule_out_a_later_cluster_of_its_database(
      String members, boolean expected) {
    Survey survey = survey(members);

    assertThat(survey.accountsFor(survey.others().get(0))).isEqualTo(expected);
  }

  @Test
  void a_member_whose_node_is_down_or_in_another_cluster_is_reported_as_unreachable() {
    assertThat(survey("up down copied foreign").reports())
        .extracting(report -> report.member().node(), report -> report.status().isPresent())
        .containsExactly(
            tuple("n0", true), tuple("n1", false), tuple("n2", true), tuple("n3", false));
  }

  private static Survey survey(String members) {
    List<Optional<MemberStatus>> statuses = statuses(members);
    return new Survey(
        statuses.get(0).orElseThrow(),
        IntStream.range(0, statuses.size()).mapToObj(SurveyTest::member).toList(),
        statuses.stream().skip(1).flatMap(Optional::stream).toList());
  }

  private static RaftMember member(int i) {
    return new RaftMember("n%s-1".formatted(i), "b:" + i, "a:" + i);
  }

  private static List<Optional<MemberStatus>> statuses(String members) {
    List<String> each = Splitter.on(' ').splitToList(members);
    return IntStream.range(0, each.size()).mapToObj(i -> status(member(i), each.get(i))).toList();
  }

  private static Optional<MemberStatus> status(RaftMember member, String description) {
    List<String> parts = Splitter.on(':').splitToList(description + ":1:1");
    String state = parts.get(0);
    LogPosition last = new LogPosition(Long.parseLong(parts.get(1)), Long.parseLong(parts.get(2)));
    String role = List.of("copied", "damaged").contains(state) ? state : "follower";
    MemberStatus status =
        new MemberStatus(
            member,
            switch (state) {
              case "foreign" -> new ClusterId(3, 4);
              case "recovered", "later" -> CLUSTER.recoveredBy(member.node(), 1);
              default -> CLUSTER;
            },
            new ReplicatedLog.Status(MemberRole.valueOf(Ascii.toUpperCase(role)), 1, 1, 1, last),
            state.equals("following") ? Optional.of("n2") : Optional.empty(),
            1,
            "engine",
            new MemberStatus.Versions("", ClusterVersion.SUPPORTED, ClusterVersion.SUPPORTED),
            "file",
            List.of(),
            state.equals("keyless") ? Optional.of(state) : Optional.empty(),
            Optional.empty(),
            new DiskSpace(0, 0),
            Optional.empty(),
            List.of(),
            state.equals("recovered")
                ? Optional.of(new Origin(CLUSTER.toString(), last))
                : Optional.empty(),
            Optional.empty(),
            /* nextSnapshotBytes= */ 0);
    return state.equals("down") ? Optional.empty() : Optional.of(status);
  }
}
