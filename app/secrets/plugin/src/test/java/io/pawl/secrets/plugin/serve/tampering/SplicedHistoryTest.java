// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.tampering;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static io.pawl.secrets.plugin.serve.tampering.ForgedConfigurationTest.logOf;
import static io.pawl.secrets.plugin.serve.tampering.ForgedConfigurationTest.rewindToBootstrap;
import static io.pawl.secrets.plugin.serve.tampering.ForgedConfigurationTest.setTerm;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.LogFiles;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestNode;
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

/**
 * Rewinds the first member to when it was alone, lets it write a fork, and puts genuine entries on
 * top. Its log is then more recent than that of the third member, which has missed an election.
 */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SplicedHistoryTest {
  private static final String STORE = "store-mvstore";

  @TempDir Path directory;
  private TestCluster cluster;
  private TestNode first;

  /** The part of the first member's files that comes from the fork. */
  enum Splice {
    ENTRIES,
    SNAPSHOT,
    STORE,
    /** The member's own state is genuine, but it would send the fork to others. */
    SNAPSHOT_BEHIND_GENUINE_STORE
  }

  @BeforeEach
  void start() throws IOException {
    cluster = new TestCluster(directory, Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore");
    cluster.awaitMembers(0, 1, 2);
    cluster.node(1).awaitAccepted();
    cluster.node(2).awaitAccepted();
    first = cluster.node(0);
  }

  /** Also asserts that no node has halted. */
  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void a_fork_below_genuine_entries_does_not_reach_a_lagging_member(Splice splice)
      throws IOException {
    put("committed", 1);
    assertThat(cluster.member(2).get("/v1/values/committed").body()).isEqualTo(SECRET);
    cluster.stopAll();
    int lagging = LogFiles.read(cluster.node(2).data).size();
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
        () ->
            cluster.member(0).notReadyReason().contains("MEMBER_SUSPENDED")
                || cluster.member(2).status().toStatus().log().applied() > 2L * lagging);
    cluster.start(1);

    for (int member : List.of(2, 1, 0)) {
      cluster.node(member).awaitReady();
      assertThat(cluster.member(member).get("/v1/values/forked").statusCode()).isEqualTo(404);
      assertThat(cluster.member(member).get("/v1/values/committed").body()).isEqualTo(SECRET);
    }
  }

  private void forge(Splice splice, int forkedWrites) throws IOException {
    List<LogEntryProto> genuine = LogFiles.read(first.data);
    Path store = first.memberDirectory().resolve(STORE);
    Path genuineStore = directory.resolve(STORE);
    TestDirectories.copy(store, genuineStore);
    rewindToBootstrap(first);
    cluster.start(0);
    first.awaitReady();
    put("forked", forkedWrites);
    if (splice == Splice.SNAPSHOT || splice == Splice.SNAPSHOT_BEHIND_GENUINE_STORE) {
      try (PawlClient pawl = cluster.client(0)) {
        var unused = pawl.cluster().takeSnapshot();
      }
    }
    cluster.stop(0);

    List<LogEntryProto> fork = LogFiles.read(first.data);
    List<LogEntryProto> top =
        genuine.subList((int) fork.get(fork.size() - 1).getIndex() + 1, genuine.size());
    LogFiles.write(
        first.data,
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
    LogEntryProto members =
        Streams.findLast(genuine.stream().filter(LogEntryProto::hasConfigurationEntry))
            .orElseThrow();
    Files.write(logOf(first).resolve("raft-meta.conf"), members.toByteArray());
    setTerm(first, members.getTerm());
  }

  private void put(String name, int times) {
    try (PawlClient pawl = cluster.client(0)) {
      for (int i = 0; i < times; i++) {
        pawl.put("secret/" + name, SECRET);
      }
    }
  }
}
