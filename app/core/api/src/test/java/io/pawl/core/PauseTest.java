// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.timing.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pause of the JVM delays calls, but fails none, and commits none twice. `SIGSTOP` stands in for
/// the garbage collector: both stop every thread while the clocks keep going.
@Tag("faults")
final class PauseTest {
  /// Outlasts an election, and the timeouts of every proposal and read barrier in progress.
  private static final Duration PAUSE = Timeouts.PROPOSAL.plusSeconds(1);

  private static final int CALLERS_PER_NODE = 3;

  /// The callers of the node in this JVM. Only the child processes have any.
  private static final List<CountingCaller> callers = new ArrayList<>();

  @TempDir Path directory;

  @Test
  void calls_survive_a_pause_of_the_leader_of_a_follower_and_of_all_members() throws Exception {
    try (TestCluster cluster = inChildProcesses("rocksdb", "mvstore", "rocksdb")) {
      List<TestNode> all = List.of(cluster.node(0), cluster.node(1), cluster.node(2));
      all.forEach(PauseTest::startCallers);
      all.forEach(PauseTest::awaitProgress);

      pause(List.of(all.get(cluster.leader())));
      all.forEach(PauseTest::awaitProgress);

      pause(List.of(all.get((cluster.leader() + 1) % all.size())));
      all.forEach(PauseTest::awaitProgress);

      pause(all);
      all.forEach(PauseTest::awaitProgress);
    }
  }

  @Test
  void a_standalone_node_serves_after_a_pause_without_an_election() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, PauseTest::makeStandalone, "mvstore")) {
      TestNode node = cluster.node(0);
      startCallers(node);
      awaitProgress(node);
      long term = node.term();

      pause(List.of(node));
      awaitProgress(node);

      assertThat(node.term()).isEqualTo(term);
    }
  }

  private TestCluster inChildProcesses(String... engines) throws IOException {
    return new TestCluster(directory, node -> node.runsInChildProcess = true, engines);
  }

  private static void makeStandalone(TestNode node) {
    node.runsInChildProcess = true;
    node.config.isStandalone = true;
  }

  private static void startCallers(TestNode node) {
    for (int i = 0; i < CALLERS_PER_NODE; i++) {
      String row = node.config.name + "/" + i;
      node.run(child -> callers.add(CountingCaller.start(child.database(), row)));
    }
  }

  private static void awaitProgress(TestNode node) {
    node.run(child -> callers.forEach(CountingCaller::awaitProgress));
  }

  private static void pause(List<TestNode> nodes) throws IOException, InterruptedException {
    try {
      for (TestNode node : nodes) {
        node.signal("STOP");
      }
      Thread.sleep(PAUSE.toMillis());
    } finally {
      for (TestNode node : nodes) {
        node.signal("CONT");
      }
    }
  }
}
