// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import com.google.common.io.MoreFiles;
import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A standalone node's store has a generation, but not the file that names it. That file may have
/// been lost, or a crash may have come before it was first written.
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // The setup finds the store.
final class LostCurrentFileTest {
  private static final String CONTENT = "x".repeat(100_000);

  @TempDir Path data;
  private Path store;

  private NodeBuilder builder() {
    return Node.builder().data(data).kek(new KekSource(() -> new InMemoryKek(1))).store("mvstore");
  }

  @BeforeEach
  void loseTheFile() throws IOException {
    builder().create();
    try (Node node = builder().start()) {
      join(Ledger.put(node.database(), "in the snapshot", "value"));
      node.database().compact();
      join(Ledger.put(node.database(), "in the log", CONTENT));
    }
    store = requireNonNull(Nodes.logIn(data).getParent()).resolveSibling("store-mvstore");
    Files.delete(store.resolve("current"));
  }

  @Test
  void the_store_is_rebuilt_and_no_other_copy_remains() throws IOException {
    try (Node node = builder().start()) {
      assertThat(join(Ledger.get(node.database(), "in the log"))).contains(CONTENT);
      assertThat(MoreFiles.listFiles(requireNonNull(store.getParent())))
          .noneMatch(path -> path.endsWith("corrupt-store"));
      assertThat(MoreFiles.listFiles(store))
          .containsExactlyInAnyOrder(store.resolve("current"), store.resolve("1"));
    }
  }

  @Test
  void the_only_copy_of_a_row_is_kept_if_the_log_is_damaged_too() throws IOException {
    Collection<HashCode> files = TestDirectories.hashes(store).values();
    Path segment = TestDirectories.largestFile(data, "log_inprogress_.*");
    TestDirectories.corrupt(segment, FileDamage.usedLength(segment) - CONTENT.length() / 2);

    for (int starts = 0; starts < 2; starts++) {
      assertThatThrownBy(builder()::start).hasMessageContaining("restore");

      assertThat(TestDirectories.hashes(data).values()).containsAll(files);
    }
  }
}
