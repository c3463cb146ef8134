// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.campaign.bank.BankApplication;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ScheduleTest {
  private static final Application BANK = new BankApplication();

  @Test
  void the_seed_determines_the_schedule() {
    assertThat(plans(7, "")).isEqualTo(plans(7, "")).isNotEqualTo(plans(8, ""));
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
  void a_scenario_applies_unless_it_names_only_another_application_or_its_transitions() {
    assertThat(Stream.of("", "3", "bank", "bank,secret-store", "backup,restore"))
        .allMatch(text -> Scenario.parse(BANK, text).applies());
    assertThat(Stream.of("secret-store", "restore"))
        .noneMatch(text -> Scenario.parse(BANK, text).applies());
  }

  @Test
  void an_unknown_or_impossible_scenario_is_refused() {
    assertThatThrownBy(() -> plans(1, "flood")).hasMessageContainingAll("flood", "power-cut");
    assertThatThrownBy(() -> plans(1, "1,election")).hasMessageContaining("more than one member");
    assertThatThrownBy(() -> plans(1, "bank,restore")).hasMessageContaining("no transition");
  }

  private static List<Plan> plans(long seed, String scenario) {
    return Stream.generate(new Schedule(seed, Scenario.parse(BANK, scenario))::next)
        .limit(6)
        .toList();
  }
}
