// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.patches.updater.LostWakeupPatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;

final class PatchedAppenderTest {

  @Test
  void a_heartbeat_without_a_previous_entry_has_no_commit_index() {
    AppendEntriesRequestProto heartbeat = request(7).build();

    assertThat(UnmatchedCommitPatch.limitCommit(heartbeat).getLeaderCommit())
        .isEqualTo(RaftLog.INVALID_LOG_INDEX);
  }

  @Test
  void a_request_without_a_previous_entry_commits_only_its_own_entries() {
    AppendEntriesRequestProto first = request(7).addEntries(entry(0)).addEntries(entry(1)).build();

    assertThat(UnmatchedCommitPatch.limitCommit(first).getLeaderCommit()).isEqualTo(1);
  }

  @Test
  void a_safe_commit_index_is_left_unchanged() {
    AppendEntriesRequestProto behind = request(0).addEntries(entry(0)).addEntries(entry(1)).build();
    AppendEntriesRequestProto following =
        request(7).setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(3)).build();

    assertThat(UnmatchedCommitPatch.limitCommit(behind)).isSameAs(behind);
    assertThat(UnmatchedCommitPatch.limitCommit(following)).isSameAs(following);
  }

  @Test
  void a_signal_sent_just_before_the_wait_is_not_lost() throws InterruptedException {
    LostWakeupPatch signal = new LostWakeupPatch("appender");
    signal.signal();

    assertThat(signal.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
  }

  private static AppendEntriesRequestProto.Builder request(long leaderCommit) {
    return AppendEntriesRequestProto.newBuilder().setLeaderTerm(2).setLeaderCommit(leaderCommit);
  }

  private static LogEntryProto entry(long index) {
    return LogEntryProto.newBuilder().setTerm(1).setIndex(index).build();
  }
}
