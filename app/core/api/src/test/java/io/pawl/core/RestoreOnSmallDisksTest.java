// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.SmallDisk;
import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Wherever a restore runs out of space, it says so, and succeeds once the disk has grown.
@Tag("faults")
final class RestoreOnSmallDisksTest {
  private static final Table<Integer, byte[]> DOCUMENTS =
      Table.of("document", Codec.INTEGER, Codec.BYTES);
  private static final int DOCUMENT_BYTES = 4 << 10;
  private static final int ROWS = 512;
  private static final int MAX_ATTEMPTS = 16;

  @TempDir Path home;
  @TempDir Path original;

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_restore_that_does_not_fit_can_be_repeated(String engine) throws IOException {
    Path backup = writeBackup();
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n0"), 1);
        Nodes nodes = new Nodes(home, 1)) {
      List<Fault> failures = new ArrayList<>();
      while (failures.size() < MAX_ATTEMPTS) {
        try {
          nodes.expect(nodes.builderWithoutId(0).store(engine).restore(backup));
          break;
        } catch (Fault failure) {
          failures.add(failure);
          disk.grow(1);
        }
      }

      assertThat(failures)
          .hasSizeBetween(1, MAX_ATTEMPTS - 1)
          .extracting(Fault::getMessage)
          .allSatisfy(message ->
              assertThat(message).contains("No space left on device", "repeat the restore"));
      disk.grow(64);
      nodes.startAll(node -> nodes.builder(node).store(engine));
      assertThat(nodes.database(0).tables()).containsEntry(DOCUMENTS.name(), (long) ROWS);
    }
  }

  private Path writeBackup() {
    Path backup = home.resolve("backup");
    try (Nodes nodes = new Nodes(original, 1)) {
      nodes.startAll();
      nodes
          .database(0)
          .run(tx ->
              IntStream.range(0, ROWS)
                  .forEach(id -> tx.put(DOCUMENTS, id, new byte[DOCUMENT_BYTES])));
      nodes.get(0).backUp(backup);
    }
    return backup;
  }
}
