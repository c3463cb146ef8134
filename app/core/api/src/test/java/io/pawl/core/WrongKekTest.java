// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.hash.HashCode;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class WrongKekTest {
  @TempDir Path directory;

  @Test
  void a_node_with_the_wrong_kek_fails_to_start_and_leaves_its_log_untouched() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, "rocksdb")) {
      TestNode node = cluster.node(0);
      node.put("a", "value");
      node.stop();
      Path log = node.memberDirectory().resolve("log");
      Map<Path, HashCode> before = TestDirectories.hashes(log);

      node.config.kekSeed = 2;
      Fault failure = catchThrowableOfType(Fault.class, node::start);

      assertThat(failure.sentinel()).isEqualTo(KekError.KEK_MISMATCH);
      assertThat(failure.detail()).contains("Cannot unwrap key");
      assertThat(TestDirectories.hashes(log)).isEqualTo(before);
      node.config.kekSeed = 1;
      node.start();
      assertThat(node.get("a")).isEqualTo("value");
    }
  }

  /// Such a member could never lead, but would still count toward the quorum.
  @Test
  void a_node_with_the_wrong_kek_does_not_join() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, "rocksdb")) {
      int second = cluster.add("rocksdb");
      cluster.node(second).config.kekSeed = 2;

      cluster.start(second);

      assertThat(cluster.node(second).awaitHalt()).startsWith("KEK_MISMATCH");
      assertThat(cluster.node(0).memberNames()).containsExactly("n1");
    }
  }
}
