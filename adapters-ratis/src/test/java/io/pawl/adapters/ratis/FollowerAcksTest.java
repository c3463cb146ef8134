// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.entries;
import static io.pawl.adapters.ratis.RaftRequests.heartbeat;
import static io.pawl.adapters.ratis.RaftRequests.overwriting;
import static io.pawl.adapters.ratis.RaftRequests.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A follower acknowledges entries only after syncing them. The test plays the leader and stalls
/// the disk.
@Execution(ExecutionMode.CONCURRENT)
final class FollowerAcksTest {
  @TempDir Path directory;
  private final SlowDisk disk = new SlowDisk();
  private TestFollower follower;
  private LeaderConnection connection;

  @BeforeEach
  void start() throws IOException {
    follower = new TestFollower(directory, disk, (properties, parameters) -> {});
    connection = follower.connect();
  }

  @AfterEach
  void stop() throws IOException {
    connection.close();
    follower.close();
  }

  @Test
  void entries_resent_on_a_new_connection_are_acknowledged_after_the_sync()
      throws InterruptedException {
    disk.stall();
    connection.send(entries(OLD_TERM, 0, 2));
    assertThat(connection.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = follower.connect()) {
      second.send(entries(OLD_TERM, 0, 2));

      assertThat(second.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(2);
    }
    assertThat(connection.acknowledgement().getMatchIndex()).isEqualTo(2);
  }

  @Test
  void entries_resent_with_new_ones_are_acknowledged_after_all_are_synced()
      throws InterruptedException {
    disk.stall();
    connection.send(entries(OLD_TERM, 0, 2));
    assertThat(connection.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = follower.connect()) {
      second.send(entries(OLD_TERM, 0, 4));

      assertThat(second.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(4);
    }
    assertThat(follower.log().getFlushIndex()).isEqualTo(4);
  }

  @Test
  void entries_that_overwrite_others_are_acknowledged_after_the_sync() throws InterruptedException {
    connection.send(entries(OLD_TERM, 0, 9));
    assertThat(connection.acknowledgement().getMatchIndex()).isEqualTo(9);
    disk.stall();
    connection.send(entries(OLD_TERM, 10, 10));
    assertThat(connection.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = follower.connect()) {
      second.send(overwriting(5, 7));
      second.send(entries(NEW_TERM, 8, 9));
      assertThat(second.acknowledgesImmediately(heartbeat(NEW_TERM))).isFalse();

      disk.finishOneSync();
      assertThat(connection.failure()).hasMessageContaining("no longer in the log");
      disk.awaitSync();
      assertThat(second.acknowledgesImmediately(heartbeat(NEW_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(7);
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(9);
    }
  }

  @Test
  void entries_resent_during_a_truncation_are_acknowledged_after_the_sync()
      throws InterruptedException {
    connection.send(entries(OLD_TERM, 0, 9));
    assertThat(connection.acknowledgement().getMatchIndex()).isEqualTo(9);
    disk.stall();
    connection.send(entries(OLD_TERM, 10, 10));
    assertThat(connection.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = follower.connect();
        LeaderConnection third = follower.connect()) {
      second.send(overwriting(5, 7));
      assertThat(second.acknowledgesImmediately(heartbeat(NEW_TERM))).isFalse();
      third.send(overwriting(5, 7));

      assertThat(third.acknowledgesImmediately(heartbeat(NEW_TERM))).isFalse();
      disk.release();
      assertThat(third.acknowledgement().getMatchIndex()).isEqualTo(7);
    }
  }

  @Test
  void entries_overwritten_by_a_new_leader_are_not_acknowledged() throws InterruptedException {
    disk.stall();
    connection.send(entries(OLD_TERM, 0, 2));
    assertThat(connection.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = follower.connect()) {
      second.send(entries(NEW_TERM, 0, 0));

      assertThat(second.acknowledgesImmediately(heartbeat(NEW_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getResult()).isEqualTo(AppendResult.SUCCESS);
      assertThat(connection.failure()).hasMessageContaining("no longer in the log");
    }
  }

  @Test
  void a_snapshot_that_ends_within_unsynced_entries_leaves_them_pending()
      throws InterruptedException {
    long last = SlowDisk.SNAPSHOT.getIndex() + 2;
    disk.stall();
    connection.send(entries(OLD_TERM, 0, last));
    assertThat(connection.acknowledgesImmediately(heartbeat(OLD_TERM))).isFalse();

    try (LeaderConnection second = follower.connect()) {
      second.sendChunk(snapshot());
      assertThat(second.failure()).hasMessageContaining("has not synced it yet");
    }
    disk.release();

    assertThat(connection.acknowledgement().getMatchIndex()).isEqualTo(last);
    assertThat(connection.install(snapshot()).getResult())
        .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
  }
}
