// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a [Thief] with the KEK finds after a rekey alone. See also [ErasureTest].
final class RekeyTest {
  private static final String CARD = "4111111111111111";
  private static final String OWNER = "Alice Example";

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void no_file_holds_an_old_key_or_a_removed_row(String engine, @TempDir Path home)
      throws Exception {
    Path kek = home.resolve("kek");
    Path data = home.resolve("data");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.generate(kek)).store(engine);
    builder.create();
    try (Node node = builder.start()) {
      join(Ledger.put(node.database(), "kept", "still here"));
      join(Ledger.put(node.database(), CARD, OWNER));
      // Puts the row in a snapshot and in the engine's files, and its key in the log.
      node.database().compact();
      node.database().run(tx -> tx.remove(Ledger.ENTRIES, CARD));
    }
    Thief before = new Thief(kek).steal(data);
    assertThat(List.of(CARD, OWNER)).allMatch(before::hasRead);
    assertThat(before.dataKeys()).hasSize(2);

    try (Node node = builder.start()) {
      node.database().keys().rekey();
    }

    Thief after = new Thief(kek).steal(data);
    assertThat(after.dataKeys())
        .as("The data keys in the files")
        .doesNotContainAnyElementsOf(before.dataKeys())
        .hasSize(2);
    assertThat(after.stores()).doesNotContainAnyElementsOf(before.stores()).hasSize(1);
    assertThat(List.of(CARD, OWNER)).as("The removed row").noneMatch(after::hasRead);
    assertThat(after.hasRead("still here")).isTrue();
  }
}
