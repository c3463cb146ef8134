// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.TestCluster.SECRET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What someone finds in the files of a node, without its KEK.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class StolenDiskTest {
  private static final String MARKER = "confidential";

  /// The marker ends each name, because an engine may omit the prefix that two keys share.
  private static final Table<String, String> TABLE =
      Table.of("table-" + MARKER, Codec.UTF_8, Codec.UTF_8);

  /// A shorter row could occur in the files by chance.
  private static final int MIN_SEARCHED_LENGTH = 12;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void the_files_contain_no_table_name_no_key_and_no_row(String engine) throws IOException {
    try (TestCluster single = new TestCluster(directory, engine)) {
      TestNode node = single.node(0);
      node.embedded().database().run(tx -> tx.put(TABLE, "key-" + MARKER, SECRET));
      node.takeSnapshot();
      ClusterId cluster = node.embedded().cluster();
      node.stop();

      String loot = everythingReadableOn(node);
      Map<Bytes, Bytes> rows;
      try (LocalStore store = StoreFiles.open(node, cluster)) {
        rows = TestStates.rows(store);
      }

      assertThat(loot.indexOf("page:"))
          .as("the name of a page, which is not secret")
          .isNotNegative();
      assertThat(rows.keySet()).anyMatch(key -> text(key).contains(MARKER));
      assertThat(loot.indexOf(MARKER)).isNegative();
      assertThat(loot.indexOf(SECRET)).isNegative();
      rows.forEach((key, row) -> {
        if (row.length() >= MIN_SEARCHED_LENGTH) {
          assertThat(loot.indexOf(text(row))).as("the row %s", text(key)).isNegative();
        }
      });
    }
  }

  private static String everythingReadableOn(TestNode node) throws IOException {
    StringBuilder loot = new StringBuilder();
    for (Path file : TestDirectories.listRecursively(node.data())) {
      loot.append(Files.isRegularFile(file) ? Files.readString(file, ISO_8859_1) : "");
    }
    // An engine may compress its files, which hides their content from a search.
    try (WriterRegistryStore raw = StoreFiles.openRaw(node)) {
      TestStates.rows(raw).forEach((key, row) -> loot.append(text(key)).append(text(row)));
    }
    return loot.toString();
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), ISO_8859_1);
  }
}
