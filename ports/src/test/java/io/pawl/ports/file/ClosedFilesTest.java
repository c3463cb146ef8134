// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.file.ClosedFiles.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClosedFilesTest {
  @TempDir Path folder;

  @Test
  void modified_and_deleted_files_are_detected() throws IOException {
    ClosedFiles files = new ClosedFiles(folder, "*.data");
    Path file = Files.writeString(folder.resolve("a.data"), "old");
    assertThat(files.state()).isEqualTo(State.NOT_CLOSED);

    files.closed();
    Files.writeString(folder.resolve("other"), "new");
    assertThat(files.state()).isEqualTo(State.UNCHANGED);
    Files.writeString(file, "new");
    assertThat(files.state()).isEqualTo(State.CHANGED);
    Files.delete(file);
    assertThat(files.state()).isEqualTo(State.CHANGED);

    files.opened();
    assertThat(files.state()).isEqualTo(State.NOT_CLOSED);
    files.damaged();
    assertThat(files.state()).isEqualTo(State.CHANGED);
  }
}
