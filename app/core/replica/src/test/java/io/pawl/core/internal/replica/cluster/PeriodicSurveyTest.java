// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.ScriptedPeers;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeriodicSurveyTest {
  private final List<CompletableFuture<List<Report>>> started = new ArrayList<>();
  private final List<List<Report>> delivered = new ArrayList<>();
  private boolean isLeader;
  private long committed;
  private final PeriodicSurvey survey =
      new PeriodicSurvey(this::start, this::status, delivered::add);

  @Test
  void a_follower_surveys_half_as_often_as_the_leader() {
    run(4);
    assertThat(started).hasSize(2);

    isLeader = true;
    run(4);
    assertThat(started).hasSize(6);
  }

  @Test
  void a_leader_slows_down_only_while_the_cluster_is_idle_and_healthy() {
    isLeader = true;
    Report healthy = report(Optional.empty());
    run(1);

    assertThat(surveysAfter(healthy)).isOne();
    committed++;
    assertThat(surveysAfter(healthy)).isEqualTo(2);
    assertThat(surveysAfter(report(Optional.of("The disk is full.")))).isEqualTo(4);
    assertThat(surveysAfter(new Report(healthy.member(), Optional.empty()))).isEqualTo(4);
  }

  @Test
  void only_routine_surveys_are_announced_however_often_the_member_surveys() {
    isLeader = true;
    run(1);
    CompletableFuture<PeriodicSurvey.Round> next = survey.nextRoutine();

    run(3);
    assertThat(next).isNotDone();

    run(1);
    assertThat(next).isCompletedWithValue(new PeriodicSurvey.Round(started.getLast()));
    assertThat(survey.nextRoutine()).isNotDone();
  }

  @Test
  void a_survey_that_was_overtaken_is_discarded() {
    isLeader = true;
    run(2);

    started.get(1).complete(List.of());
    assertThat(delivered).hasSize(1);

    started.get(0).complete(List.of());
    assertThat(delivered).hasSize(1);
  }

  private void run(int intervals) {
    for (int i = 0; i < intervals; i++) {
      survey.run();
    }
  }

  private CompletableFuture<List<Report>> start() {
    CompletableFuture<List<Report>> reports = new CompletableFuture<>();
    started.add(reports);
    return reports;
  }

  /// Completes the latest survey, and counts those of the next four intervals.
  private int surveysAfter(Report report) {
    started.getLast().complete(List.of(report));
    started.clear();
    run(4);
    return started.size();
  }

  private ReplicatedLog.Status status() {
    MemberRole role = isLeader ? MemberRole.LEADER : MemberRole.FOLLOWER;
    return new ReplicatedLog.Status(role, 1, committed, committed, new LogPosition(1, committed));
  }

  private static Report report(Optional<String> writesRefused) {
    ScriptedPeers.Peer peer = new ScriptedPeers().n2;
    peer.writesRefused = writesRefused;
    return new Report(peer.member, Optional.of(peer.status()));
  }
}
