// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.snapshotChunks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.adapters.ratis.patches.updater.LostReloadPatch;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs alone, because its breakpoint would catch the members of other tests.
@Isolated
final class SnapshotReloadTest {
  /// Ratis logs this between the state machine's reload and the end of its own.
  private static final String END_OF_RELOAD = "appliedIndex: setUnconditionally";

  @TempDir Path directory;

  @Test
  @Tag("faults")
  @Justifies("LostReloadPatch")
  void ratis_never_loads_a_snapshot_that_arrives_as_the_previous_reload_ends() throws Exception {
    SlowDisk machine = new SlowDisk();
    try (Breakpoint breakpoint = new Breakpoint("n2", END_OF_RELOAD);
        TestFollower follower = new TestFollower(directory, machine, new StockRpc()::install);
        LeaderConnection leader = follower.connect()) {
      leader.installAll(snapshotChunks(OLD_TERM, SlowDisk.SNAPSHOT));
      breakpoint.awaitReached();

      leader.installAll(snapshotChunks(OLD_TERM, TermIndex.valueOf(OLD_TERM, 20)));
      breakpoint.release();

      Deadline.await(() -> !LostReloadPatch.isPending(follower.division()));
      assertThat(machine.getLifeCycleState()).isEqualTo(LifeCycle.State.PAUSED);
      // The updater now looks for a purged entry forever, and would keep the server from closing.
      breakpoint.killThread();
      Deadline.await(
          () -> follower.division().getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
    }
  }

  @Test
  @Tag("faults")
  void a_snapshot_is_refused_until_ratis_has_finished_loading_the_previous_one() {
    try (Breakpoint breakpoint = new Breakpoint("n3", END_OF_RELOAD);
        TestCluster cluster = TestCluster.started(directory, 3)) {
      purgeBeyondN3(cluster);
      cluster.start("n3");
      StateMachine machine = cluster.log("n3").division().getStateMachine();
      breakpoint.awaitReached();

      // This is how Ratis starts to install a snapshot that has arrived.
      Throwable refusal = catchThrowable(machine::pause);
      breakpoint.release();

      assertThat(refusal).hasMessageContaining("previous snapshot");
      cluster.append(3);
      cluster.awaitSameState();
    }
  }

  /// Ratis purges only whole segments, and a new term starts a new segment.
  private static void purgeBeyondN3(TestCluster cluster) {
    List<String> others = List.of("n1", "n2");
    cluster.stop("n3");
    cluster.append(1);
    others.forEach(cluster::stop);
    others.forEach(cluster::start);
    cluster.append(2);
    cluster.awaitSameState();
    for (String other : others) {
      cluster.log(other).takeSnapshot().join();
      Deadline.await(() -> RaftDirectory.of(cluster.files(other)).firstIndex() > 1);
    }
  }
}
