// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.state;

import io.pawl.app.state.model.ModelRun;
import io.pawl.app.state.model.SystemUnderTest;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.row.OrderedBytes;
import java.util.List;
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
  @Property(tries = 60, seed = "1")
  @StatisticsReport(StatisticsReportMode.OFF)
  void the_state_machine_matches_the_model(
      @ForAll("chains") ActionChain<ModelRun<InMemory>> chain) {
    ModelRun.check(chain);
  }

  @Tag("faults")
  @Property(tries = 500)
  @StatisticsReport(StatisticsReportMode.OFF)
  void the_state_machine_matches_the_model_for_a_random_seed(
      @ForAll("chains") ActionChain<ModelRun<InMemory>> chain) {
    ModelRun.check(chain);
  }

  @Provide
  Arbitrary<ActionChain<ModelRun<InMemory>>> chains() {
    return ModelRun.chains(InMemory::new);
  }

  static final class InMemory implements SystemUnderTest {
    private final TestState state = new TestState();

    @Override
    public List<Result> apply(List<Proposal> entry) {
      return state.apply(entry);
    }

    @Override
    public ClusterId restoreFromBackup(KeyChange.Bootstrap keys, boolean keepTokens) {
      ClusterId origin = new ClusterId(1, 2);
      state.restore(keys, origin, keepTokens);
      return origin;
    }

    @Override
    public OrderedBytes rows() {
      return state;
    }
  }
}
