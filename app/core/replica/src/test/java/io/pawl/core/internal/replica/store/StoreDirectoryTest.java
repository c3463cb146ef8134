// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreDirectoryTest {
  @TempDir Path home;

  @BeforeEach
  void crashBetweenTheRenames() throws IOException {
    write("store.pawl-old", "original");
    write("store.pawl-new", "copy");
  }

  @Test
  void the_copy_replaces_a_missing_directory() throws IOException {
    assertThat(restart()).isEqualTo("copy");
  }

  @Test
  void the_copy_replaces_an_empty_directory() throws IOException {
    Files.createDirectory(home.resolve("store"));

    assertThat(restart()).isEqualTo("copy");
  }

  private void write(String directory, String rows) throws IOException {
    Files.writeString(Files.createDirectory(home.resolve(directory)).resolve("rows"), rows);
  }

  private String restart() throws IOException {
    StoreDirectory store = new StoreDirectory(home.resolve("store"));
    store.finishReplacing();
    store.deleteLeftovers();
    assertThat(MoreFiles.listFiles(home)).containsExactly(store.path());
    return Files.readString(store.path().resolve("rows"));
  }
}
