// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.harness.TestNode;
import io.pawl.core.internal.kek.KekLocation;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that could never apply an entry does not start, and creates no data directory. */
final class StartupChecksTest {
  @TempDir Path directory;

  @Test
  void a_node_needs_a_kek() {
    try (TestNode node = new TestNode(directory)) {
      node.kekSource = new KekLocation.Unconfigured();

      assertThatThrownBy(node::launch).hasMessageStartingWith("KEK_REQUIRED");
      assertThat(node.data).doesNotExist();
    }
  }

  @Test
  void a_node_needs_an_installed_engine() {
    try (TestNode node = new TestNode(directory)) {
      node.engine = "leveldb";

      assertThatThrownBy(node::launch).hasMessageStartingWith("STORE_UNSUPPORTED");
      assertThat(node.data).doesNotExist();
    }
  }
}
