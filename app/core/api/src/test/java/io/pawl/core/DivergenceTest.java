// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members compare the digests of their states.
final class DivergenceTest {
  @TempDir Path directory;

  @Test
  void a_member_whose_state_has_diverged_halts() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, "rocksdb", "mvstore", "rocksdb")) {
      int leader = cluster.leader();
      TestNode node = cluster.node((leader + 1) % 3);
      node.put("a", TestCluster.SECRET);
      ClusterId id = node.embedded().cluster();
      node.stop();
      try (LocalStore store = StoreFiles.open(node, id)) {
        store.commit(Map.of(Bytes.utf8("!revision"), Optional.of(Bytes.ofHex("0000000000000063"))));
      }

      node.start();
      cluster.node(leader).put("b", TestCluster.SECRET);

      assertThat(node.awaitHalt()).startsWith("HISTORY_DIVERGED");
    }
  }
}
