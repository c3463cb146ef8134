// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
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

/** A full disk or a failing one can empty the files with a member's vote and configuration. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class LostVoteTest {
  @TempDir Path directory;

  @Test
  void one_member_rejoins_by_itself_and_a_whole_cluster_is_recovered_without_force()
      throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "rocksdb", "mvstore", "rocksdb")) {
      assertThat(cluster.member(0).send("PUT", "/v1/values/a", "kept").statusCode()).isEqualTo(204);
      String previousId = cluster.member(2).status().id();
      cluster.stop(2);
      loseVote(cluster.node(2));
      cluster.start(2);
      cluster.awaitMembers(0, 1, 2);
      assertThat(cluster.member(2).status().id()).isNotEqualTo(previousId);

      cluster.stopAll();
      for (int i = 0; i < cluster.size(); i++) {
        loseVote(cluster.node(i));
        cluster.start(i);
        assertThat(cluster.member(i).notReadyReason()).contains("lost its Raft term and vote");
      }
      // Only a member with the newest log may recover the cluster.
      assertThat(IntStream.range(0, cluster.size()).anyMatch(i -> recovers(cluster.member(i))))
          .isTrue();

      cluster.awaitMembers(0, 1, 2);
      assertThat(cluster.member(1).get("/v1/values/a").body()).isEqualTo("kept");
    }
  }

  /** A member acknowledges entries before it has recorded that the cluster accepted it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_member_whose_files_were_erased_does_not_start_under_its_id(boolean accepted)
      throws IOException {
    try (TestNode node = new TestNode(directory).start()) {
      node.awaitAccepted();
      node.stop();
      node.editManifest(json -> json.replace("\"accepted\":true", "\"accepted\":" + accepted));
      for (Path logOrStore : MoreFiles.listFiles(node.memberDirectory())) {
        MoreFiles.deleteDirectoryContents(logOrStore, RecursiveDeleteOption.ALLOW_INSECURE);
      }

      node.launch();

      assertThat(node.http().notReadyReason()).contains("The Raft log is corrupt");
    }
  }

  private static boolean recovers(TestHttpClient member) {
    return member.send("POST", "/v1/cluster?from=data", "").statusCode() == 200;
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
