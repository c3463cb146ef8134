// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.Forgeries.latestConfiguration;
import static io.pawl.core.Forgeries.logOf;
import static io.pawl.core.Forgeries.rewindToBootstrap;
import static io.pawl.core.Forgeries.setTerm;
import static io.pawl.core.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Rewinds the first member to when it was alone, lets it write a fork, and puts genuine entries on
/// top. Its log is then more recent than that of the third member, which has missed an election.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SplicedHistoryTest {
  @TempDir Path directory;
  private TestCluster cluster;
  private TestNode first;

  /// The part of the first member's files that comes from the fork.
  enum Splice {
    ENTRIES,
    SNAPSHOT,
    STORE,
    /// The member's own state is genuine, but it would send the fork to others.
    SNAPSHOT_BEHIND_GENUINE_STORE
  }

  @BeforeEach
  void start() throws IOException {
    cluster = new TestCluster(directory, "mvstore", "mvstore", "mvstore");
    cluster.awaitMembers(0, 1, 2);
    cluster.node(1).awaitSettled();
    cluster.node(2).awaitSettled();
    first = cluster.node(0);
  }

  /// Also asserts that no node has halted.
  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void a_fork_below_genuine_entries_does_not_reach_a_lagging_member(Splice splice)
      throws IOException {
    put("committed", 1);
    assertThat(cluster.node(2).get("committed")).isEqualTo(SECRET);
    cluster.stopAll();
    int lagging = LogFiles.read(cluster.node(2).data()).size();
    setTerm(first, 2_000);
    cluster.start(0);
    cluster.start(1);
    first.awaitReady();
    put("later", 2 * lagging);
    cluster.stopAll();
    forge(splice, lagging);

    cluster.start(0);
    cluster.start(2);
    Deadline.await(
        () -> "the first member steps aside, or leads the third",
        () -> first.isSuspended() || hasAppliedBeyond(2L * lagging, cluster.node(2)));
    cluster.start(1);

    for (int member : List.of(2, 1, 0)) {
      cluster.node(member).awaitReady();
      assertThat(cluster.node(member).keys()).doesNotContain("forked");
      assertThat(cluster.node(member).get("committed")).isEqualTo(SECRET);
    }
  }

  private static boolean hasAppliedBeyond(long index, TestNode node) {
    return node.embedded().status().filter(it -> it.log().applied() > index).isPresent();
  }

  private void forge(Splice splice, int forkedWrites) throws IOException {
    List<LogEntryProto> genuine = LogFiles.read(first.data());
    LogEntryProto members = latestConfiguration(first);
    Path store = StoreFiles.directoryOf(first);
    Path genuineStore = directory.resolve("genuine-store");
    TestDirectories.copy(store, genuineStore);
    rewindToBootstrap(first);
    cluster.start(0);
    first.awaitReady();
    put("forked", forkedWrites);
    if (splice == Splice.SNAPSHOT || splice == Splice.SNAPSHOT_BEHIND_GENUINE_STORE) {
      first.takeSnapshot();
    }
    cluster.stop(0);

    List<LogEntryProto> fork = LogFiles.read(first.data());
    List<LogEntryProto> top = genuine.subList((int) fork.getLast().getIndex() + 1, genuine.size());
    LogFiles.write(
        first.data(),
        switch (splice) {
          case ENTRIES -> Stream.concat(fork.stream(), top.stream()).toList();
          case SNAPSHOT, SNAPSHOT_BEHIND_GENUINE_STORE -> top;
          case STORE -> genuine;
        });
    if (splice != Splice.STORE) {
      TestDirectories.delete(store);
    }
    if (splice == Splice.SNAPSHOT_BEHIND_GENUINE_STORE) {
      TestDirectories.copy(genuineStore, store);
    }
    Files.write(logOf(first).resolve("raft-meta.conf"), members.toByteArray());
    setTerm(first, members.getTerm());
  }

  private void put(String key, int times) {
    for (int i = 0; i < times; i++) {
      first.put(key, SECRET);
    }
  }
}
