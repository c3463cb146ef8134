// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The positive controls of the [Thief]. Other tests assert that it finds nothing, which means
/// little unless it can read every kind of file on its own.
final class ThiefTest {
  private static final String CARD = "4111111111111111";
  private static final String OWNER = "Alice Example";

  /// Pushes the row beyond the first chunk of a backup, whose rows are in order.
  private static final String FILLER = "x".repeat(200_000);

  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "mvstore, log_.*, false",
    "mvstore, snapshot\\.[0-9_]+, true",
    "mvstore, backup, true",
    "mvstore, rows\\.mv, true",
    "rocksdb, .*\\.sst, true"
  })
  void one_kind_of_file_yields_the_row_and_every_key_but_only_with_the_kek(
      String engine, String stolenFiles, boolean compacts) throws Exception {
    Path kek = home.resolve("kek");
    Path disk = home.resolve("disk");
    NodeBuilder builder =
        Node.builder().data(disk.resolve("data")).kek(KekSource.generate(kek)).store(engine);
    builder.create();
    List<Long> keys;
    try (Node node = builder.start()) {
      Database database = node.database();
      for (DataKey.Purpose purpose : DataKey.Purpose.values()) {
        database.keys().rotate(purpose);
      }
      join(Ledger.put(database, "0", FILLER));
      join(Ledger.put(database, CARD, OWNER));
      keys = database.keys().list().stream().map(DataKey::id).toList();
      node.backUp(disk.resolve("backup"));
      if (compacts) {
        database.compact();
      }
    }
    deleteAllExcept(stolenFiles, disk);

    Thief withKek = new Thief(kek).steal(disk);
    Thief withoutKek = new Thief().steal(disk);

    assertThat(List.of(CARD, OWNER)).allMatch(withKek::hasRead).noneMatch(withoutKek::hasRead);
    assertThat(withKek.dataKeys()).containsExactlyInAnyOrderElementsOf(keys);
  }

  @ParameterizedTest
  @CsvSource({"mvstore, rows\\.mv", "rocksdb, .*\\.sst"})
  void an_engines_files_yield_a_removed_row_from_a_page_that_was_deleted(
      String engine, String stolenFiles) throws Exception {
    Path kek = home.resolve("kek");
    Path data = home.resolve("data");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.generate(kek)).store(engine);
    builder.create();
    try (Node node = builder.start()) {
      // With a live page beside it, MVStore does not overwrite the deleted one at once.
      join(Ledger.put(node.database(), "0", FILLER));
      join(Ledger.put(node.database(), CARD, OWNER));
    }
    try (Node node = builder.start()) {
      node.database().run(tx -> tx.remove(Ledger.ENTRIES, CARD));
    }
    deleteAllExcept(stolenFiles, data);

    assertThat(List.of(CARD, OWNER)).allMatch(new Thief(kek).steal(data)::hasRead);
  }

  private static void deleteAllExcept(String namePattern, Path directory) throws IOException {
    for (Path file : TestDirectories.listRecursively(directory)) {
      if (Files.isRegularFile(file) && !file.getFileName().toString().matches(namePattern)) {
        Files.delete(file);
      }
    }
  }
}
