// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that has lost its vote must not vote again, because it could vote twice in a term.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class LostVoteTest {
  @TempDir Path directory;

  @Test
  void one_member_rejoins_by_itself_and_a_whole_cluster_is_recovered_without_force()
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, "rocksdb", "mvstore", "rocksdb")) {
      cluster.node(0).put("a", "kept");
      String previousId = cluster.node(2).memberId();
      cluster.stop(2);
      loseVote(cluster.node(2));
      cluster.start(2);
      cluster.awaitMembers(0, 1, 2);
      assertThat(cluster.node(2).memberId()).isNotEqualTo(previousId);

      cluster.stopAll();
      for (int i = 0; i < cluster.size(); i++) {
        loseVote(cluster.node(i));
        cluster.start(i);
        assertThat(cluster.node(i).notReadyReason()).contains("lost its Raft term and vote");
      }
      // Only a member with the newest log may recover the cluster.
      assertThat(IntStream.range(0, cluster.size()).anyMatch(i -> recovers(cluster, i))).isTrue();

      cluster.awaitMembers(0, 1, 2);
      assertThat(cluster.node(1).get("a")).isEqualTo("kept");
    }
  }

  /// A member acknowledges entries before it has recorded that the cluster accepted it.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_member_whose_files_were_erased_does_not_start_under_its_id(boolean accepted)
      throws IOException {
    try (TestCluster single = new TestCluster(directory, "rocksdb")) {
      TestNode node = single.node(0);
      node.awaitSettled();
      node.stop();
      Forgeries.editManifest(
          node.data(), json -> json.replace("\"accepted\":true", "\"accepted\":" + accepted));
      for (Path logOrStore : MoreFiles.listFiles(node.memberDirectory())) {
        MoreFiles.deleteDirectoryContents(logOrStore, RecursiveDeleteOption.ALLOW_INSECURE);
      }

      node.start();

      assertThat(node.notReadyReason()).contains("The Raft log is corrupt");
    }
  }

  private static boolean recovers(TestCluster cluster, int member) {
    Fault refusal =
        catchThrowableOfType(Fault.class, () -> cluster.node(member).recover(/* force= */ false));
    cluster.start(member);
    return refusal == null;
  }

  private static void loseVote(TestNode node) throws IOException {
    try (Stream<Path> files = Files.walk(node.memberDirectory())) {
      for (Path file :
          files.filter(path -> path.getFileName().toString().startsWith("raft-meta")).toList()) {
        Files.write(file, new byte[0]);
      }
    }
  }
}
