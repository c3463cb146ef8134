// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.secrets.plugin.harness.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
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

  @Test
  @EnabledOnOs(value = LINUX, disabledReason = "Needs a directory that even root cannot write to")
  void a_node_needs_a_writable_data_directory() {
    try (TestNode node = new TestNode(directory)) {
      node.data = Path.of("/proc/sys/pawl");

      assertThatThrownBy(node::launch)
          .hasMessageStartingWith("DIRECTORY_UNWRITABLE")
          .hasMessageContaining("/proc/sys, whose owner is");
    }
  }

  /** Needs a process of its own, because a JVM loads the library only once. */
  @Test
  void a_node_on_rocksdb_needs_a_directory_for_the_native_library() {
    Path missing = directory.resolve("missing");
    try (TestNode node = new TestNode(directory)) {
      node.engine = "rocksdb";
      node.jvmOptions = List.of("-Djava.io.tmpdir=" + missing);
      node.launch();

      assertThat(node.awaitExit()).isNotZero();
      assertThat(node.outputFile())
          .content()
          .contains("NATIVE_LIBRARY_UNAVAILABLE", "library to " + missing, "ROCKSDB_SHAREDLIB_DIR");
      assertThat(node.data).doesNotExist();
    }
  }
}
