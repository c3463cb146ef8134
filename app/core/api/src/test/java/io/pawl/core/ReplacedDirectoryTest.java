// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node whose data directory is replaced while it runs, as by a late mount.
@Execution(ExecutionMode.CONCURRENT)
final class ReplacedDirectoryTest {
  private final CompletableFuture<Fault> halted = new CompletableFuture<>();

  @TempDir Path home;

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void it_halts_and_changes_nothing_in_another_database(String engine) throws IOException {
    try (Node other = createAndStart("volume", engine)) {
      join(Ledger.put(other.database(), "order", "paid"));
    }

    try (Node node = createAndStart("data", engine)) {
      assertLeavesTheVolumeAlone(node);
    }

    try (Node other = standalone("data", engine).start()) {
      assertThat(join(Ledger.get(other.database(), "order"))).contains("paid");
    }
  }

  /// A copy has the same paths, so nothing fails by itself when the node closes its store.
  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void it_halts_and_changes_nothing_in_a_copy_of_its_own_database(String engine)
      throws IOException {
    createAndStart("data", engine).close();
    TestDirectories.copy(home.resolve("data"), home.resolve("volume"));

    try (Node node = standalone("data", engine).start()) {
      join(Ledger.put(node.database(), "order", "paid"));
      assertLeavesTheVolumeAlone(node);
    }

    // RocksDB keeps the original locked until the process exits.
    TestDirectories.copy(home.resolve("hidden"), home.resolve("original"));
    try (Node original = standalone("original", engine).start()) {
      assertThat(join(Ledger.get(original.database(), "order"))).contains("paid");
    }
  }

  /// The node checks only its data directory periodically, so this shows what happens until then.
  @Test
  void it_appends_no_entry_and_publishes_no_snapshot_once_its_log_has_been_replaced()
      throws IOException {

    NodeBuilder builder = standalone("data", "mvstore").snapshotEvery(1);
    builder.database(builder.create()).start().close();
    Path log = Nodes.logIn(home.resolve("data")); // A running node's files change during a search.
    try (Node node = builder.start()) {
      join(Ledger.put(node.database(), "order", "paid"));
      Files.move(log, home.resolve("hidden"));
      Files.createDirectory(log);

      assertThatThrownBy(() -> join(Ledger.put(node.database(), "order", "canceled")))
          .hasMessageContaining("mounted over");
      node.drainAndClose(Duration.ZERO);

      assertThat(log).isEmptyDirectory();
    }
  }

  @Test
  void it_halts_and_leaves_the_mount_point_empty_after_an_unmount() throws IOException {
    Files.createDirectory(home.resolve("volume"));

    try (Node node = createAndStart("data", "rocksdb")) {
      assertLeavesTheVolumeAlone(node);
    }

    assertThat(home.resolve("data")).isEmptyDirectory();
  }

  /// Two renames stand in for the mount, which needs privileges.
  private void assertLeavesTheVolumeAlone(Node node) throws IOException {
    Path data = home.resolve("data");
    Path volume = home.resolve("volume");
    Map<Path, HashCode> before = new TreeMap<>();
    TestDirectories.hashes(volume)
        .forEach((file, hash) -> before.put(data.resolve(volume.relativize(file)), hash));
    Files.move(data, home.resolve("hidden"));
    Files.move(volume, data);

    assertThat(join(halted)).hasMessageContainingAll("DIRECTORY_REPLACED", "data");
    assertThat(node.health().isReady()).isFalse();
    node.close();
    assertThat(TestDirectories.hashes(data)).isEqualTo(before);
  }

  private Node createAndStart(String directory, String engine) {
    NodeBuilder builder = standalone(directory, engine);
    return builder.database(builder.create()).start();
  }

  private NodeBuilder standalone(String directory, String engine) {
    return Node.builder()
        .data(home.resolve(directory))
        .kek(new KekSource(() -> new InMemoryKek(1)))
        .store(engine)
        .onHalt(halted::complete);
  }
}
