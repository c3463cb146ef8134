// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT) // It sleeps between its retries.
final class BadSectorSearchTest {
  /// Linux gives this file a size of one page, and fails every read of it.
  private static final Path UNREADABLE = Path.of("/sys/class/net/lo/speed");

  @Test
  void an_unreadable_file_is_found_anywhere_in_a_tree(@TempDir Path store) throws IOException {
    assumeTrue(Files.isReadable(UNREADABLE), "This test needs Linux.");
    Path level = Files.createDirectory(store.resolve("level0"));
    Files.writeString(level.resolve("intact"), "rows");
    Path bad = Files.createSymbolicLink(level.resolve("bad"), UNREADABLE);

    assertThat(SectorReader.findBadSector(store)).contains(bad);

    Files.delete(bad);
    assertThat(SectorReader.findBadSector(store)).isEmpty();
  }
}
