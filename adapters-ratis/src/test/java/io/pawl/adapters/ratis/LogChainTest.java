// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.snapshotChunks;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.authentication.Authenticator;
import io.pawl.adapters.ratis.authentication.Link;
import io.pawl.adapters.ratis.authentication.LogChain;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.snapshot.SnapshotDirectory;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Upgrade;
import io.pawl.ports.log.RaftMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member never joins two histories. Unless it starts n1, a test plays the leader of n2.
@Execution(ExecutionMode.CONCURRENT)
final class LogChainTest {
  private static final long LEADER_TERM = 1_000;
  private static final long NOTHING = -1;

  /// Entries 0 and 1, from before the upgrade to cluster version 3.
  private static final LinkedHistory UNLINKED = LinkedHistory.EMPTY.elect(1, "a").write(1);

  /// Entries 0 to 2.
  private static final LinkedHistory COMMON = UNLINKED.lineage(7).write(2);

  /// Two histories with the same terms and indexes, which differ from entry 3 on.
  private static final LinkedHistory GENUINE = grown(8, "b");

  private static final LinkedHistory FORK = grown(9, "c");

  @TempDir Path directory;
  private TestCluster cluster;

  /// Entries 0 to 6.
  private static LinkedHistory grown(long lineage, String second) {
    return COMMON.lineage(lineage).elect(101, "a").write(lineage).elect(102, "a", second).write(10);
  }

  @BeforeEach
  void create() {
    cluster = new TestCluster(directory, 2);
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts()).isEmpty();
  }

  @Test
  void
      a_leader_links_entries_only_once_the_cluster_has_a_version_and_changes_lineage_when_it_is_alone()
          throws IOException {
    cluster.start("n1");
    cluster.append(1);
    Command upgrade = new Upgrade(ClusterVersion.SUPPORTED, List.of(cluster.member("n1").id()));
    cluster.log("n1").propose(new Proposal(new RequestId(0, 0, 2), upgrade)).join();
    assertThat(lastLink("n1")).isEqualTo(Link.NONE);

    cluster.append(3);
    Link first = lastLink("n1");
    assertThat(first.parent()).isEqualTo(new Link.Parent(0, 2, 1, 2));
    restart("n1");
    cluster.append(4);
    long alone = lastLink("n1").lineage();
    assertThat(alone).isNotIn(0L, first.lineage());

    cluster.start("n2");
    cluster.join("n2");
    cluster.append(5);
    cluster.awaitSameState();
    assertThat(cluster.applier("n2").lastApplied().lineage()).isEqualTo(alone);
  }

  /// A member elects itself under it, and Ratis repeats it as the first entry of the term.
  @Test
  void a_joint_configuration_of_one_member_starts_a_lineage() throws Exception {
    startWith(COMMON, NOTHING);
    LogEntryProto.Builder joint = LogEntryProto.newBuilder();
    var member = RaftRequests.peer("a-00000001");
    joint.getConfigurationEntryBuilder().addPeers(member).addOldPeers(member);

    LogEntryProto linked = chain("n2").link(joint.build());

    assertThat(Link.of(linked).lineage()).isNotIn(0L, COMMON.next().lineage());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4, 6, 7})
  void a_fork_that_repeats_the_terms_of_the_cluster_is_not_continued(int from) throws Exception {
    startWith(FORK, NOTHING);

    assertRefused(GENUINE.write(11), from);

    assertThat(log().getNextIndex()).isEqualTo(FORK.entries().size());
  }

  @Test
  void an_entry_is_not_skipped_by_putting_another_in_its_place() throws Exception {
    startWith(GENUINE.elect(103, "a", "b"), NOTHING);

    assertRefused(
        GENUINE.write(11).elect(104, "a", "b"), 8, Optional.of(TermIndex.valueOf(103, 7)));
  }

  @Test
  void a_linked_entry_is_not_followed_by_one_from_before_the_upgrade() throws Exception {
    startWith(GENUINE, NOTHING);

    assertRefused(new LinkedHistory(GENUINE.entries(), 102, Link.NONE).write(11), 7);
  }

  @Test
  void a_fork_from_before_the_upgrade_is_not_followed_by_a_later_link() throws Exception {
    startWith(UNLINKED.elect(2, "a", "c").write(9), NOTHING);

    assertRefused(UNLINKED.lineage(7).elect(2, "a", "b").write(2).write(3), 4);
  }

  @Test
  void the_first_link_is_not_applied_to_a_state_that_forked_before_the_upgrade() throws Exception {
    startWith(LinkedHistory.EMPTY.elect(1, "a").write(9), NOTHING);

    // The member may halt before it responds.
    try (LeaderConnection leader = connect()) {
      leader.send(RaftRequests.append(LEADER_TERM, previous(COMMON, 2), COMMON.from(2), 2));
      await(() -> !cluster.halts().isEmpty());
    }

    assertThat(cluster.halts().remove().sentinel()).isEqualTo(LogError.LOG_ENTRY_ALTERED);
    assertThat(cluster.applier("n2").proposals()).containsExactly(9L);
  }

  @Test
  void applied_entries_are_overwritten_neither_by_entries_nor_by_a_snapshot() throws Exception {
    startWith(FORK, 6);
    restart("n2");

    assertRefused(COMMON.elect(200, "a", "b"), 3);
    try (LeaderConnection leader = connect()) {
      var chunks = snapshotChunks(LEADER_TERM, TermIndex.valueOf(200, 5));
      leader.installAll(chunks.subList(0, chunks.size() - 1));
      leader.sendChunk(chunks.getLast());
      assertThat(leader.failure()).hasMessageContaining("different histories");
    }

    assertThat(log().getLastEntryTermIndex()).isEqualTo(TermIndex.valueOf(102, 6));
  }

  @Test
  void a_member_that_is_alone_in_its_fork_steps_aside() throws Exception {
    startWith(COMMON.lineage(9).elect(101, "a").write(9), NOTHING);

    assertRefused(GENUINE, 5);

    await(() -> !cluster.halts().isEmpty());
    assertThat(cluster.halts().remove().sentinel()).isEqualTo(LogError.LOG_ENTRY_ALTERED);
  }

  @Test
  void uncommitted_entries_are_overwritten_even_after_a_refusal() throws Exception {
    startWith(GENUINE.write(11).write(12), 6);
    assertRefused(FORK.write(11), 7);

    append(GENUINE.elect(103, "a", "b").write(13), 7, 8);

    await(() -> cluster.applier("n2").proposals().contains(13L));
    assertThat(cluster.log("n2").problem()).isEmpty();
    restart("n2");
  }

  /// The first leader of several initial members can crash before it has replicated anything.
  @Test
  void an_uncommitted_first_entry_is_overwritten() throws Exception {
    startWith(LinkedHistory.EMPTY.elect(2, "a", "b", "c"), NOTHING);

    try (LeaderConnection leader = connect()) {
      LinkedHistory winner = LinkedHistory.EMPTY.elect(3, "a", "b", "c").write(1);
      leader.send(RaftRequests.append(LEADER_TERM, Optional.empty(), winner.from(0), 1));
      await(() ->
          cluster.log("n2").problem().filter(it -> it.contains("histories")).isPresent()
              || !cluster.applier("n2").proposals().isEmpty());
    }

    assertThat(cluster.applier("n2").proposals()).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void a_configuration_that_overwrites_entries_takes_effect(int from) throws Exception {
    LinkedHistory common =
        from == 0 ? LinkedHistory.EMPTY : LinkedHistory.EMPTY.elect(2, "a", "b").write(1);
    startWith(common.elect(3, "a", "b").write(2), NOTHING);

    append(common.elect(4, "a", "b").elect(4, "a", "b", "c"), from, NOTHING);

    assertThat(cluster.log("n2").members()).map(RaftMember::node).containsExactly("a", "b", "c");
  }

  /// Ratis alone would keep them, and they would look like a fork at the next start.
  @Test
  void a_snapshot_replaces_the_uncommitted_entries_that_it_contradicts() throws Exception {
    startWith(GENUINE.write(11).write(12).write(13), 6);
    LinkedHistory winner = GENUINE.elect(103, "a", "b").write(14);

    try (LeaderConnection leader = connect()) {
      leader.installAll(snapshotChunks(LEADER_TERM, TermIndex.valueOf(103, 8), 8));
    }
    restart("n2");
    append(winner.write(15), 9, 9);

    await(() -> cluster.applier("n2").proposals().contains(15L));
    assertThat(log().getStartIndex()).isEqualTo(9);
    restart("n2");
  }

  /// After a restart, Ratis knows of no committed entry, and would install it.
  @ParameterizedTest
  @ValueSource(longs = {NOTHING, 6})
  void a_snapshot_that_ends_within_the_log_is_declined(long applied) throws Exception {
    startWith(GENUINE, applied);
    restart("n2");

    try (LeaderConnection leader = connect()) {
      var chunk = snapshotChunks(LEADER_TERM, TermIndex.valueOf(101, 4), 8).get(0);
      assertThat(leader.install(chunk).getResult())
          .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
    }
    await(() -> cluster.applier("n2").applied().index() >= 4);
    append(GENUINE.write(11), 7, 7);

    await(() -> cluster.applier("n2").proposals().contains(11L));
    assertThat(cluster.applier("n2").proposals()).containsExactly(1L, 2L, 8L, 10L, 11L);
  }

  @Test
  void a_member_does_not_stand_for_election_under_the_configuration_of_another_lineage()
      throws Exception {
    startWith(FORK, 6);
    restart("n2");
    assertThat(notReadyReason()).isEmpty();
    StoredLog files = StoredLog.of(cluster.log("n2").division());
    cluster.stop("n2");

    files.configuration().write(GENUINE.elect(103, "a", "b").entries().get(7));
    cluster.start("n2");

    assertThat(notReadyReason()).isPresent();
  }

  /// Ratis reads a segment with this name, but Pawl's own reader does not.
  @Test
  void a_fork_cannot_hide_in_a_segment_below_the_authenticated_entries() throws Exception {
    startWith(GENUINE, 6);
    Path segments = cluster.stored("n2").directory().resolve("current");
    cluster.stop("n2");

    Files.move(segments.resolve("log_0-2"), segments.resolve("log_%020d-2".formatted(0)));

    assertThatThrownBy(() -> cluster.start("n2")).hasMessageContaining("not authenticated");
  }

  /// Ratis accepts entries after a snapshot's position, whatever the log has there.
  @Test
  void a_genuine_snapshot_does_not_let_entries_overwrite_an_applied_fork() throws Exception {
    startWith(UNLINKED.elect(101, "a", "c").write(9).write(9), 4);
    restartWithSnapshot("snapshot.2_3", "2 3");

    assertRefused(UNLINKED.elect(2, "a", "b").write(2).lineage(7).elect(102, "a", "b"), 4);
  }

  @Test
  void a_fork_is_not_continued_under_the_name_of_a_genuine_snapshot() throws Exception {
    startWith(COMMON.lineage(9).elect(201, "a").write(9), 4);
    restartWithSnapshot("snapshot.101_4", "201 4 9\n9");
    LinkedHistory genuine = COMMON.lineage(8).elect(101, "a").write(8).elect(202, "a", "b");

    try (LeaderConnection leader = connect()) {
      leader.send(RaftRequests.append(LEADER_TERM, previous(genuine, 5), genuine.from(5), NOTHING));
      assertThat(leader.acknowledgement().getResult()).isEqualTo(AppendResult.INCONSISTENCY);
    }
  }

  /// The order of the directory would decide between it and the snapshot that replaces it.
  @Test
  void a_fork_cannot_hide_in_a_snapshot_whose_name_has_a_leading_zero() throws Exception {
    startWith(GENUINE, 6);

    restartWithSnapshot("snapshot.0102_6", "102 6 9");

    assertThat(cluster.log("n2").division().getStateMachine().getLatestSnapshot()).isNull();
  }

  @Test
  void a_configuration_that_was_never_committed_does_not_keep_a_leader_from_standing_again() {
    cluster.start("n1");
    cluster.append(1);
    RaftServer.Division division = cluster.log("n1").division();
    // Compaction renews the configuration, after a joint one.
    long index = division.getRaftLog().getNextIndex() + 1;
    LogEntryProto lost = LogProtoUtils.toLogEntryProto(division.getRaftConf(), 1L, index);
    chain("n1").addConfiguration(COMMON.next().addTo(lost));

    cluster.log("n1").compact();

    assertThat(division.getRaftConf().getLogEntryIndex()).isEqualTo(index);
    assertThat(chain("n1").notReadyReason()).isEmpty();
  }

  @Test
  void two_histories_are_not_joined_within_one_request() throws Exception {
    startWith(COMMON.lineage(8).elect(101, "a").write(8).elect(102, "a", "b"), NOTHING);
    List<LogEntryProto> spliced = new ArrayList<>(GENUINE.entries());
    spliced.addAll(FORK.write(11).from(7));

    assertRefused(new LinkedHistory(spliced, 102, Link.NONE), 6);
  }

  /// The follower accepts it, because it authenticates entries only when it applies them.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_link_cannot_be_removed_from_an_entry(boolean isConfiguration) throws Exception {
    LinkedHistory linked = isConfiguration ? UNLINKED.lineage(7).elect(2, "a") : COMMON;
    LogEntryProto.Builder entry = linked.entries().get(2).toBuilder();
    entry.setUnknownFields(entry.getUnknownFields().toBuilder().clearField(20_547).build());
    List<LogEntryProto> entries = new ArrayList<>(UNLINKED.entries());
    entries.add(entry.build());
    startWith(new LinkedHistory(entries, linked.term(), Link.NONE), NOTHING);

    assertThatThrownBy(() -> restart("n2")).hasMessageContaining("Entry 2 is not authentic");
  }

  private void startWith(LinkedHistory history, long committed) throws InterruptedException {
    cluster.start("n2");
    append(history, 0, committed);
    await(() -> committed == NOTHING || cluster.applier("n2").applied().index() == committed);
  }

  private void append(LinkedHistory history, int from, long committed) throws InterruptedException {
    try (LeaderConnection leader = connect()) {
      leader.send(
          RaftRequests.append(LEADER_TERM, previous(history, from), history.from(from), committed));
      assertThat(leader.acknowledgement().getResult()).isEqualTo(AppendResult.SUCCESS);
    }
  }

  private void assertRefused(LinkedHistory history, int from) throws InterruptedException {
    assertRefused(history, from, previous(history, from));
  }

  private void assertRefused(LinkedHistory history, int from, Optional<TermIndex> previous)
      throws InterruptedException {
    try (LeaderConnection leader = connect()) {
      leader.send(RaftRequests.append(LEADER_TERM, previous, history.from(from), NOTHING));
      assertThat(leader.failure()).hasMessageContaining("different histories");
    }
    assertThat(cluster.log("n2").problem().orElseThrow()).contains("different histories");
  }

  private static Optional<TermIndex> previous(LinkedHistory history, int index) {
    return index == 0
        ? Optional.empty()
        : Optional.of(TermIndex.valueOf(history.entries().get(index - 1)));
  }

  private LeaderConnection connect() {
    return new LeaderConnection(cluster.member("n2").address());
  }

  private void restart(String name) {
    cluster.stop(name);
    cluster.start(name);
  }

  private void restartWithSnapshot(String name, String content) throws IOException {
    Path snapshots = new SnapshotDirectory(cluster.stored("n2").directory()).path();
    cluster.stop("n2");
    Files.writeString(snapshots.resolve(name), content);
    cluster.start("n2");
  }

  private RaftLog log() {
    return cluster.log("n2").division().getRaftLog();
  }

  private Link lastLink(String name) throws IOException {
    RaftLog log = cluster.log(name).division().getRaftLog();
    return Link.of(log.get(log.getNextIndex() - 1));
  }

  private Optional<String> notReadyReason() {
    return chain("n2").notReadyReason();
  }

  private LogChain chain(String name) {
    return Authenticator.of(cluster.log(name).division()).orElseThrow().chain();
  }
}
