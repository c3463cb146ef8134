// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.chunkWithConfiguration;
import static io.pawl.adapters.ratis.RaftRequests.entries;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.relay.RaftPeers;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member never loses its term, vote or configuration, and notices if it has lost a vote.
@Execution(ExecutionMode.CONCURRENT)
final class DurableMetadataTest {
  @TempDir Path directory;

  private static StoredLog storedLog(TestCluster cluster) {
    return cluster.stored("n1");
  }

  /// A directory in place of its temporary file makes every write of a file fail.
  private static Path obstruct(Path temporaryFile) throws IOException {
    Files.createDirectories(temporaryFile.resolve("obstacle"));
    return temporaryFile;
  }

  private static void clear(Path obstacle) throws IOException {
    MoreFiles.deleteRecursively(obstacle, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  private static boolean isAnyThreadIn(String method, ThreadGroup group) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> group.equals(thread.getKey().getThreadGroup()))
        .flatMap(thread -> Stream.of(thread.getValue()))
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }

  private static boolean isAwaitingUpdater(RaftServer.Division division) {
    var updater = (Supplier<?>) RatisField.UPDATER.get(RatisField.SERVER_STATE.get(division));
    return ((AtomicReference<?>) RatisField.UPDATER_STOP_INDEX.get(updater.get())).get() != null;
  }

  private static void assertHaltsOnItsLog(TestCluster cluster) {
    await(() -> !cluster.halts().isEmpty());
    assertThat(cluster.halts().remove().sentinel()).isEqualTo(LogError.LOG_FAILED);
  }

  @Test
  void a_member_that_cannot_write_its_vote_halts_and_keeps_the_previous_one() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.stop("n1");
      Path vote = storedLog(cluster).voteFile().file();
      String previous = Files.readString(vote);
      Path obstacle = obstruct(vote.resolveSibling("raft-meta.pawl-tmp"));

      cluster.start("n1");

      assertHaltsOnItsLog(cluster);
      assertThat(vote).hasContent(previous);
      cluster.stop("n1");
      clear(obstacle);
      cluster.start("n1");
      cluster.append(1);
    }
  }

  @Test
  void a_member_that_cannot_write_its_configuration_halts_and_finds_it_in_its_log()
      throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.stop("n1");
      Path configuration = storedLog(cluster).configuration().file();
      Path obstacle = obstruct(configuration.resolveSibling("raft-meta.conf.tmp"));

      cluster.start("n1");

      assertHaltsOnItsLog(cluster);
      cluster.stop("n1");
      clear(obstacle);
      // This is what a full disk leaves behind.
      Files.write(configuration, new byte[0]);
      cluster.start("n1");
      cluster.append(1);
    }
  }

  @Test
  @Tag("faults")
  @EnabledOnOs(value = LINUX, disabledReason = "Blocks on a pipe from mkfifo.")
  void a_member_stops_even_if_writing_its_configuration_fails_meanwhile() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      cluster.append(1);
      cluster.awaitSameState();
      String stalled = cluster.awaitFollowers().getFirst();
      RaftServer.Division division = cluster.log(stalled).division();
      Path pipe = cluster.stallNextConfiguration(stalled);
      // The next leader's first entry is a configuration.
      cluster.stop(cluster.awaitLeader());
      await(() -> isAnyThreadIn("writeRaftConfiguration", division.getThreadGroup()));

      var stopped =
          CompletableFuture.runAsync(() -> cluster.stop(stalled), Thread.ofPlatform()::start);
      await(() -> isAwaitingUpdater(division));
      Files.readAllBytes(pipe);

      Deadline.join(stopped);
    }
  }

  /// A full disk leaves the file empty, and anyone who can write to the disk can forge it.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_new_node_ignores_the_bootstrap_file(boolean isForged) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, 2)) {
      cluster.start("n2");
      cluster.stop("n2");
      RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
      if (isForged) {
        members.addPeers(RaftPeers.peer(cluster.member("n2")).getRaftPeerProto());
      }
      Files.write(cluster.stored("n2").bootstrapFile(), members.build().toByteArray());

      cluster.start("n2");

      assertThat(cluster.log("n2").division().getRaftConf().getCurrentPeers()).isEmpty();
    }
  }

  /// Ratis stores a configuration when it delivers the entry, which a restart skips.
  @Test
  void a_member_that_has_lost_its_configuration_file_writes_it_at_startup() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      cluster.append(1);
      cluster.awaitSameState();
      cluster.stop("n1");
      cluster.stop("n2");
      long index = cluster.stored("n2").configuration().read().orElseThrow().index();
      Files.delete(cluster.stored("n2").configuration().file());

      cluster.start("n2");

      assertThat(cluster.stored("n2").configuration().read().map(StoredEntry::index))
          .contains(index);
    }
  }

  @Test
  void a_late_write_does_not_replace_a_later_vote() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog log = cluster.log("n1");

      log.division().getRaftLog().persistMetadata(RaftStorageMetadata.getDefault());

      assertThat(storedLog(cluster).voteFile().file())
          .content()
          .contains("term=" + log.status().term(), cluster.member("n1").id());
    }
  }

  @Test
  void a_member_that_has_lost_its_vote_does_not_start() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.stop("n1");
      Files.write(storedLog(cluster).voteFile().file(), new byte[0]);

      assertThatThrownBy(() -> cluster.start("n1"))
          .isInstanceOfSatisfying(
              Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(LogError.VOTE_LOST));
    }
  }

  /// It would vote twice in a term, or make the others overflow theirs in the next election.
  @ParameterizedTest
  @ValueSource(longs = {0, Long.MAX_VALUE})
  void a_member_whose_term_does_not_fit_its_log_does_not_start(long term) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.stop("n1");
      storedLog(cluster).voteFile().write(RaftStorageMetadata.valueOf(term, null));

      assertThatThrownBy(() -> cluster.start("n1"))
          .isInstanceOfSatisfying(
              Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(LogError.VOTE_LOST));
    }
  }

  @Test
  void a_node_whose_disk_was_full_when_it_first_started_has_no_vote_to_lose() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      Path vote = storedLog(cluster).voteFile().file();
      Files.createDirectories(vote.getParent());
      Files.createFile(vote);

      cluster.start("n1");

      cluster.append(1);
    }
  }

  @Test
  void a_snapshots_configuration_is_stored_only_with_its_last_chunk() throws Exception {
    try (TestFollower follower = TestFollower.joining(directory, (properties, parameters) -> {});
        LeaderConnection leader = follower.connect()) {
      StoredLog log =
          new StoredLog(follower.division().getRaftStorage().getStorageDir().getRoot().toPath());

      leader.install(chunkWithConfiguration(/* isLast= */ false));
      assertThat(log.configuration().read()).isEmpty();

      leader.install(chunkWithConfiguration(/* isLast= */ true));
      assertThat(log.configuration().read()).isPresent();
      assertThat(follower.division().getRaftConf().getCurrentPeers()).hasSize(3);
    }
  }

  @Test
  void a_deposed_leaders_snapshot_does_not_change_the_configuration() throws Exception {
    try (TestFollower follower = TestFollower.joining(directory, (properties, parameters) -> {});
        LeaderConnection leaders = follower.connect()) {
      leaders.send(entries(NEW_TERM, 0, 0));
      leaders.acknowledgement();

      leaders.install(chunkWithConfiguration(/* isLast= */ true));

      assertThat(follower.division().getRaftConf().getCurrentPeers()).isEmpty();
    }
  }
}
