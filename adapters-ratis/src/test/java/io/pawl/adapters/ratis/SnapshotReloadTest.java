// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.snapshotChunks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.pawl.adapters.ratis.patched.SnapshotReload;
import io.pawl.ports.testing.Deadline;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Runs alone, because its breakpoint would catch the members of other tests. */
@Isolated
final class SnapshotReloadTest {
  @TempDir Path directory;

  /** Stops Ratis between the state machine's reload and the end of its own, where it logs. */
  private static final class Breakpoint extends TurboFilter {
    private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final AtomicBoolean shouldKill = new AtomicBoolean();
    private final String node;

    Breakpoint(String node) {
      this.node = node;
    }

    @Override
    public FilterReply decide(
        Marker marker,
        Logger logger,
        Level level,
        String format,
        Object[] arguments,
        Throwable cause) {
      if (!Thread.currentThread().getName().matches(node + "-.*StateMachineUpdater")) {
        return FilterReply.NEUTRAL;
      }
      if (shouldKill.getAndSet(false)) {
        throw new IllegalStateException("Injected failure.");
      }
      if (Arrays.toString(arguments).contains("appliedIndex: setUnconditionally")) {
        reached.complete(true);
        Deadline.join(released);
      }
      return FilterReply.NEUTRAL;
    }
  }

  @Test
  @Tag("faults")
  @Justifies("SnapshotReload")
  void ratis_never_loads_a_snapshot_that_arrives_as_the_previous_reload_ends() throws Exception {
    LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
    Breakpoint breakpoint = new Breakpoint("n2");
    logging.addTurboFilter(breakpoint);
    SlowDisk machine = new SlowDisk();
    try (TestFollower follower = new TestFollower(directory, machine, new StockRpc()::install);
        LeaderConnection leader = follower.connect()) {
      leader.installAll(snapshotChunks(OLD_TERM, SlowDisk.SNAPSHOT));
      Deadline.join(breakpoint.reached);

      leader.installAll(snapshotChunks(OLD_TERM, TermIndex.valueOf(OLD_TERM, 20)));
      breakpoint.released.complete(true);

      Deadline.await(() -> !SnapshotReload.isPending(follower.division()));
      assertThat(machine.getLifeCycleState()).isEqualTo(LifeCycle.State.PAUSED);
      // The updater now looks for a purged entry forever, and would keep the server from closing.
      breakpoint.shouldKill.set(true);
      Deadline.await(
          () -> follower.division().getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
    } finally {
      logging.getTurboFilterList().remove(breakpoint);
    }
  }

  @Test
  @Tag("faults")
  void a_snapshot_is_refused_until_ratis_has_finished_loading_the_previous_one() {
    LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
    Breakpoint breakpoint = new Breakpoint("n3");
    logging.addTurboFilter(breakpoint);
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      purgeBeyondN3(cluster);
      cluster.start("n3");
      StateMachine machine = cluster.log("n3").division().getStateMachine();
      Deadline.await(breakpoint.reached::isDone);

      // This is how Ratis starts to install a snapshot that has arrived.
      Throwable refusal = catchThrowable(machine::pause);
      breakpoint.released.complete(true);

      assertThat(refusal).hasMessageContaining("previous snapshot");
      cluster.append(3);
      cluster.awaitSameState();
    } finally {
      logging.getTurboFilterList().remove(breakpoint);
    }
  }

  /** Ratis purges only whole segments, and a new term starts a new segment. */
  private static void purgeBeyondN3(TestCluster cluster) {
    List<String> others = List.of("n1", "n2");
    cluster.stop("n3");
    cluster.append(1);
    others.forEach(cluster::stop);
    others.forEach(cluster::start);
    cluster.append(2);
    for (String other : others) {
      cluster.log(other).takeSnapshot().join();
      Deadline.await(
          () -> RaftDirectory.of(cluster.directory(other), TestCluster.CLUSTER).firstIndex() > 1);
    }
  }
}
