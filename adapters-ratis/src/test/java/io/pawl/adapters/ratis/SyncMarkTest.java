// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.entries;
import static io.pawl.adapters.ratis.RaftRequests.overwriting;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.disk.SyncMark;
import io.pawl.adapters.ratis.disk.SyncMarkWriter;
import io.pawl.adapters.ratis.patches.log.MissingSyncHookPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SyncMarkTest {
  @TempDir Path directory;

  @Test
  void the_mark_covers_what_a_follower_has_acknowledged_and_follows_a_truncation()
      throws IOException, InterruptedException {
    try (TestCluster cluster = new TestCluster(directory, 3)) {
      cluster.start("n2");
      SyncMark mark = cluster.stored("n2").syncMark();
      try (LeaderConnection leader = new LeaderConnection(cluster.member("n2").address())) {
        leader.send(entries(OLD_TERM, 0, 9));
        assertThat(leader.acknowledgement().getMatchIndex()).isEqualTo(9);
        assertThat(mark.read()).hasValue(9);

        leader.send(overwriting(5, 7));
        assertThat(leader.acknowledgement().getMatchIndex()).isEqualTo(7);
        assertThat(mark.read()).hasValue(7);
      }
    }
  }

  @Test
  void the_mark_is_never_ahead_of_a_log_that_is_about_to_be_synced_or_truncated()
      throws IOException, ExecutionException, InterruptedException {
    SyncMark mark = new SyncMark(directory.resolve("mark"));
    mark.write(7);
    try (SyncMarkWriter writer = new SyncMarkWriter(mark, failure -> {})) {
      writer.open();
      MissingSyncHookPatch hook = new MissingSyncHookPatch(writer);
      CompletableFuture<Void> queuedWrite = hook.flush(9);
      assertThat(mark.read()).hasValue(7);

      CompletableFuture<Void> truncation = hook.truncate(5);
      assertThat(mark.read()).hasValue(4);
      queuedWrite.get();
      assertThat(mark.read()).hasValue(4);

      CompletableFuture<Void> nextTruncation = hook.truncate(8);
      truncation.get();
      hook.flush(20).get();
      assertThat(mark.read()).hasValue(7);

      nextTruncation.get();
      hook.flush(9).get();
      assertThat(mark.read()).hasValue(9);
    }
  }

  @Test
  void a_mark_with_any_flipped_bit_counts_as_missing() throws IOException {
    SyncMark mark = new SyncMark(directory.resolve("mark"));
    for (int bit = 0; bit < SyncMark.encode(7).length() * Byte.SIZE; bit++) {
      byte[] content = SyncMark.encode(7).toArray();
      content[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(mark.file(), content);

      assertThat(mark.read()).isEmpty();
    }
  }
}
