// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.Forgeries.FORGED_TERM;
import static io.pawl.core.Forgeries.append;
import static io.pawl.core.Forgeries.editManifest;
import static io.pawl.core.Forgeries.latestConfiguration;
import static io.pawl.core.Forgeries.logOf;
import static io.pawl.core.Forgeries.rewindToBootstrap;
import static io.pawl.core.Forgeries.setTerm;
import static io.pawl.core.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Forges the term and the membership on one member's disk.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class ForgedConfigurationTest {
  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new TestCluster(directory, "mvstore", "mvstore", "mvstore");
    cluster.awaitMembers(0, 1, 2);
    // A node that has not recorded its acceptance yet would join again after a removal.
    cluster.node(1).awaitSettled();
    cluster.node(2).awaitSettled();
  }

  /// Also asserts that no node has halted unexpectedly.
  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void a_stale_member_with_a_forged_term_does_not_overwrite_committed_entries() throws IOException {
    cluster.stop(2);
    cluster.node(0).put("committed", SECRET);
    cluster.stopAll();
    TestNode stale = cluster.node(2);
    append(stale, latestConfiguration(stale).toBuilder().setTerm(FORGED_TERM));

    cluster.start(2);
    cluster.start(0);
    cluster.start(1);

    cluster.awaitReady();
    for (int member = 0; member < cluster.size(); member++) {
      assertThat(cluster.node(member).get("committed")).isEqualTo(SECRET);
      assertThat(cluster.node(member).term()).isLessThan(FORGED_TERM);
    }
  }

  /// A documented limit: n1 was once the only member, and its log still says so.
  @Test
  void the_first_member_can_be_rewound_to_lead_alone_but_cannot_impose_that_history()
      throws IOException {
    cluster.node(0).put("committed", SECRET);
    cluster.stopAll();
    TestNode first = cluster.node(0);
    LogEntryProto allMembers = latestConfiguration(first);
    rewindToBootstrap(first);
    cluster.start(0);
    first.put("forked", SECRET);
    cluster.stop(0);
    Files.write(logOf(first).resolve("raft-meta.conf"), allMembers.toByteArray());

    cluster.start(0);
    cluster.start(1);
    cluster.node(1).awaitNotReady("REMOVAL_UNCONFIRMED");
    cluster.start(2);

    cluster.node(1).awaitReady();
    assertThat(cluster.node(1).get("committed")).isEqualTo(SECRET);
  }

  @Test
  void a_node_that_joins_a_fork_does_not_confirm_a_removal() throws IOException {
    cluster.stopAll();
    rewindToBootstrap(cluster.node(0));
    TestDirectories.delete(cluster.node(2).data());
    cluster.start(0);
    cluster.start(2);
    cluster.node(2).awaitReady();

    cluster.start(1);

    cluster.node(1).awaitNotReady("REMOVAL_UNCONFIRMED");
  }

  /// In the cluster's own term, the longer log would win the next election.
  @Test
  void the_first_member_cannot_fork_the_history_in_the_current_term() throws IOException {
    cluster.stopAll();
    cluster.start(0);
    cluster.start(1);
    cluster.start(2);
    cluster.awaitReady();
    cluster.node(0).put("committed", SECRET);
    cluster.stopAll();
    TestNode first = cluster.node(0);
    LogEntryProto allMembers = latestConfiguration(first);
    forkHistory(allMembers.getTerm() - 1);
    Files.write(logOf(first).resolve("raft-meta.conf"), allMembers.toByteArray());

    assertThatOthersKeepTheirState(allMembers.getTerm());
  }

  /// Under the configuration that adds the second member, Ratis elects the first without a vote.
  @Test
  void the_first_member_cannot_impose_a_fork_by_replaying_the_first_join() throws IOException {
    cluster.node(0).put("committed", SECRET);
    cluster.stopAll();
    TestNode first = cluster.node(0);
    LogEntryProto firstJoin =
        LogFiles.read(first.data()).stream()
            .filter(entry -> entry.getConfigurationEntry().getOldPeersCount() == 1)
            .findFirst()
            .orElseThrow();
    forkHistory(FORGED_TERM);
    Files.write(logOf(first).resolve("raft-meta.conf"), firstJoin.toByteArray());

    assertThatOthersKeepTheirState(FORGED_TERM);
  }

  /// The third member has every write, and has missed only an election.
  @Test
  void a_configuration_of_a_later_term_does_not_vouch_for_a_fork() throws IOException {
    cluster.node(0).put("committed", SECRET);
    assertThat(cluster.node(2).get("committed")).isEqualTo(SECRET);
    cluster.stopAll();
    TestNode first = cluster.node(0);
    setTerm(first, 2 * FORGED_TERM);
    cluster.start(0);
    cluster.start(1);
    first.awaitReady();
    cluster.stopAll();
    LogEntryProto later = latestConfiguration(first);
    forkHistory(FORGED_TERM);
    Files.write(logOf(first).resolve("raft-meta.conf"), later.toByteArray());
    setTerm(first, later.getTerm());

    cluster.start(0);
    cluster.start(2);
    Deadline.await(
        () -> "the third member hears from the first",
        () -> cluster.node(2).term() >= later.getTerm());
    cluster.start(1);
    cluster.node(1).awaitReady();
    cluster.node(2).awaitReady();

    assertThat(Stream.of(1, 2).map(it -> cluster.node(it).get("committed"))).containsOnly(SECRET);
  }

  /// Starts the third member last, so that the first has the best chance of being elected.
  private void assertThatOthersKeepTheirState(long forkTerm) throws IOException {
    cluster.start(0);
    cluster.start(1);
    Deadline.await(
        () -> "the second member hears from the first", () -> cluster.node(1).term() > forkTerm);
    cluster.start(2);
    for (int member : List.of(1, 2)) {
      cluster.node(member).awaitReady();
      assertThat(cluster.node(member).get("committed")).isEqualTo(SECRET);
    }
  }

  /// Leaves the first member with only a snapshot, of a longer history that it has written alone.
  private void forkHistory(long afterTerm) throws IOException {
    TestNode first = cluster.node(0);
    int genuineEntries = LogFiles.read(first.data()).size();
    rewindToBootstrap(first);
    setTerm(first, afterTerm);
    cluster.start(0);
    first.awaitReady();
    for (int i = 0; i < 2 * genuineEntries; i++) {
      first.put("forked", SECRET);
    }
    first.takeSnapshot();
    cluster.stop(0);
    Files.delete(logOf(first).resolve("sync-mark"));
    for (Path segment : LogFiles.segments(first.data())) {
      Files.delete(segment);
    }
  }

  /// It would otherwise vote again in a term in which it has already voted.
  @Test
  void a_member_without_log_entries_cannot_be_returned_to_an_earlier_term() throws IOException {
    cluster.stopAll();
    TestNode first = cluster.node(0);
    rewindToBootstrap(first);
    cluster.start(0);
    // The store learns of the new term only from a command.
    first.put("later", SECRET);
    cluster.stop(0);
    setTerm(first, FORGED_TERM);
    for (Path segment : LogFiles.segments(first.data())) {
      Files.delete(segment);
    }

    cluster.start(0);

    assertThat(cluster.node(0).notReadyReason()).contains("lost its Raft term and vote");
  }

  @Test
  void a_majority_outlasts_a_member_that_claims_to_be_the_only_one() throws IOException {
    // A leader that remembered n1's acknowledgements would make it step aside instead.
    cluster.stopAll();
    rewindToBootstrap(cluster.node(0));
    cluster.start(1);
    cluster.start(2);
    cluster.node(1).awaitReady();
    cluster.node(2).awaitReady();
    cluster.start(0);

    Deadline.await(
        () -> "the majority elects a leader in a later term",
        () -> hasLeaderAfterForgedTerm(1) && hasLeaderAfterForgedTerm(2));
    cluster.node(1).put("after", SECRET);
    assertThat(cluster.node(2).get("after")).isEqualTo(SECRET);
  }

  /// Ways to make a member believe that it is the only one.
  enum Forgery {
    LOG_ENTRY,
    APPLIED_CONFIGURATION,
    /// Ratis reads a segment with this name, but Pawl's own reader does not.
    HIDDEN_SEGMENT,
    BOOTSTRAP_FLAG
  }

  /// Only n1, which initialized the cluster, has ever been entitled to bootstrap it.
  @ParameterizedTest
  @CsvSource({
    "LOG_ENTRY, 2",
    "APPLIED_CONFIGURATION, 2",
    "HIDDEN_SEGMENT, 2",
    "BOOTSTRAP_FLAG, 2",
    "BOOTSTRAP_FLAG, 0"
  })
  void a_member_with_a_forged_configuration_steps_aside_instead_of_electing_itself(
      Forgery forgery, int member) throws IOException {
    cluster.stopAll();
    forgeSoleMembership(cluster.node(member), forgery);

    cluster.start(member);

    assertThat(cluster.node(member).isSuspended()).isTrue();
  }

  @Test
  void only_the_node_that_initialized_the_cluster_can_bootstrap_it() throws IOException {
    cluster.stopAll();
    TestNode node = cluster.node(2);
    forgeSoleMembership(node, Forgery.BOOTSTRAP_FLAG);
    TestDirectories.delete(StoreFiles.directoryOf(node));

    cluster.start(2);

    assertThat(cluster.node(2).embedded().status().orElseThrow().log().role())
        .isEqualTo(MemberRole.JOINING);
  }

  /// The configuration reaches the disk with the first chunk, and the keys with the last.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_crash_while_receiving_a_snapshot_is_not_mistaken_for_a_forgery(boolean hasState)
      throws IOException {
    cluster.stop(2);
    cluster.node(0).rotate(Purpose.RAFT);
    cluster.stopAll();
    cluster.start(0);
    cluster.start(1);
    cluster.node(0).awaitReady();
    cluster.stopAll();
    TestNode stale = cluster.node(2);
    Path log = logOf(stale);
    Files.write(log.resolve("raft-meta.conf"), latestConfiguration(cluster.node(0)).toByteArray());
    if (!hasState) {
      TestDirectories.delete(StoreFiles.directoryOf(stale));
      Files.delete(log.resolve("sync-mark"));
      for (Path segment : LogFiles.segments(log)) {
        Files.delete(segment);
      }
    }

    cluster.start(2);

    assertThat(cluster.node(2).isSuspended()).isFalse();
  }

  private boolean hasLeaderAfterForgedTerm(int member) {
    return cluster.node(member).term() > FORGED_TERM && !cluster.node(member).leader().isEmpty();
  }

  private static void forgeSoleMembership(TestNode node, Forgery forgery) throws IOException {
    LogEntryProto genuine = latestConfiguration(node);
    RaftPeerProto self =
        genuine.getConfigurationEntry().getPeersList().stream()
            .filter(peer -> peer.getId().toStringUtf8().startsWith(node.config.name))
            .findFirst()
            .orElseThrow();
    int next = LogFiles.read(node.data()).size();
    LogEntryProto.Builder forged =
        genuine.toBuilder()
            .setIndex(next)
            .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(self));
    Path log = logOf(node);
    switch (forgery) {
      case LOG_ENTRY -> append(node, forged);
      case APPLIED_CONFIGURATION ->
          Files.write(log.resolve("raft-meta.conf"), forged.build().toByteArray());
      case HIDDEN_SEGMENT -> {
        append(node, forged);
        Path open = log.resolve("log_inprogress_" + next);
        Files.move(open, log.resolve("log_%020d-%s".formatted(next, next)));
      }
      case BOOTSTRAP_FLAG -> {
        TestDirectories.delete(log);
        // Without a vote, the log would count as erased whatever the flag says.
        Files.writeString(Files.createDirectory(log).resolve("raft-meta"), "term=0\nvotedFor=\n");
        editManifest(
            node.data(),
            json ->
                json.replaceAll("(\"bootstrapper\" *: *)false", "$1true")
                    .replaceAll("(\"accepted\" *: *)true", "$1false"));
      }
    }
  }
}
