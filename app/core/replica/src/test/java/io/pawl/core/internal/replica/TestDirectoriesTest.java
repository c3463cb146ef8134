// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestDirectoriesTest {
  @TempDir Path directory;

  @Test
  void a_search_succeeds_while_a_temporary_file_comes_and_goes() throws Exception {
    Path leak = Files.writeString(directory.resolve("leak"), "a secret");
    FutureTask<Void> node =
        new FutureTask<>(() -> {
          for (int i = 0; i < 2_000; i++) {
            Files.delete(Files.createFile(directory.resolve("temporary")));
          }
          return null;
        });
    new Thread(node).start();

    do {
      assertThat(TestDirectories.filesContaining("secret", directory)).containsExactly(leak);
    } while (!node.isDone());
    node.get();
  }

  @Test
  void a_search_of_a_missing_directory_fails() {
    assertThatThrownBy(() -> TestDirectories.filesContaining("secret", directory.resolve("typo")))
        .isInstanceOf(NoSuchFileException.class);
  }
}
