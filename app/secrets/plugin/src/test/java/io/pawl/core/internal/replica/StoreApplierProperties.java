// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.secrets.features.state.model.ModelRun;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReport.StatisticsReportMode;

/** Runs the reference model through {@link StoreApplier} on every storage engine, with faults. */
class StoreApplierProperties {

  @Tag("long")
  @Property(tries = 150)
  @StatisticsReport(StatisticsReportMode.OFF)
  void a_replica_matches_the_model_across_crashes_snapshots_and_engine_swaps(
      @ForAll("chains") ActionChain<ModelRun<TestReplica>> chain) {
    ModelRun.check(chain);
  }

  @Provide
  Arbitrary<ActionChain<ModelRun<TestReplica>>> chains() {
    Arbitrary<Integer> lostCommits = Arbitraries.of(0, 1, 3, Integer.MAX_VALUE);
    return ModelRun.chains(TestReplica::new)
        .withAction(6, ModelRun.fault("crash", lostCommits, TestReplica::crash))
        .withAction(4, ModelRun.fault("take a snapshot", TestReplica::takeSnapshot))
        .withAction(2, ModelRun.fault("install the snapshot", TestReplica::installSnapshot))
        .withAction(4, ModelRun.fault("swap the engine", TestReplica::swapEngine));
  }
}
