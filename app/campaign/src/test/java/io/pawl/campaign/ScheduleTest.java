// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScheduleTest {

  @Test
  void the_seed_determines_the_schedule() {
    assertThat(plans(7, "")).isEqualTo(plans(7, "")).isNotEqualTo(plans(8, ""));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void six_clusters_cover_every_size_transition_and_fault(long seed) {
    List<Plan> plans = plans(seed, "");
    List<Round> rounds = plans.stream().flatMap(plan -> plan.rounds().stream()).toList();

    assertThat(plans).map(plan -> plan.engines().size()).contains(1, 3, 5);
    assertThat(plans).flatMap(Plan::engines).contains("rocksdb", "mvstore");
    assertThat(rounds).map(Round::transition).contains(TransitionKind.values());
    assertThat(rounds).flatMap(Round::faults).map(Round.Fault::kind).contains(FaultKind.values());
  }

  @Test
  void a_scenario_restricts_the_schedule() {
    for (Plan plan : plans(1, "election,full-disk,all")) {
      assertThat(plan.engines()).hasSizeGreaterThan(1);
      assertThat(plan.rounds()).map(Round::transition).containsOnly(TransitionKind.ELECTION);
      assertThat(plan.rounds())
          .flatMap(Round::faults)
          .containsOnly(new Round.Fault(FaultKind.FULL_DISK, Target.ALL));
    }
  }

  @Test
  void a_cluster_has_members_on_both_engines() {
    for (Plan plan : plans(1, "3")) {
      assertThat(plan.engines()).contains("rocksdb", "mvstore");
    }
  }

  @Test
  void an_unknown_or_impossible_scenario_is_refused() {
    assertThatThrownBy(() -> plans(1, "flood")).hasMessageContainingAll("flood", "power-cut");
    assertThatThrownBy(() -> plans(1, "1,election")).hasMessageContaining("more than one member");
  }

  private static List<Plan> plans(long seed, String scenario) {
    return Stream.generate(new Schedule(seed, Scenario.parse(scenario))::next).limit(6).toList();
  }
}
