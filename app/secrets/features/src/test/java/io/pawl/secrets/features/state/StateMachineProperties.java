// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import io.pawl.secrets.features.state.model.InMemorySystem;
import io.pawl.secrets.features.state.model.ModelRun;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReport.StatisticsReportMode;

/** Runs the model against the state machine, in memory. */
class StateMachineProperties {

  /** The seed is fixed, so that neither the coverage check nor the mutation score varies. */
  @Property(tries = 30, seed = "1")
  @StatisticsReport(StatisticsReportMode.OFF)
  void the_state_machine_matches_the_model(
      @ForAll("chains") ActionChain<ModelRun<InMemorySystem>> chain) {
    ModelRun.check(chain);
  }

  @Tag("long")
  @Property(tries = 500)
  @StatisticsReport(StatisticsReportMode.OFF)
  void the_state_machine_matches_the_model_for_a_random_seed(
      @ForAll("chains") ActionChain<ModelRun<InMemorySystem>> chain) {
    ModelRun.check(chain);
  }

  @Provide
  Arbitrary<ActionChain<ModelRun<InMemorySystem>>> chains() {
    return ModelRun.chains(InMemorySystem::new);
  }
}
