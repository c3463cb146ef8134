// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.support.ShutdownMarker.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShutdownMarkerTest {
  @TempDir Path directory;

  @Test
  void modified_and_deleted_files_are_detected() throws IOException {
    ShutdownMarker marker = new ShutdownMarker(directory, "*.data");
    Path file = Files.writeString(directory.resolve("a.data"), "old");
    assertThat(marker.verify()).isEqualTo(Verdict.NOT_CLOSED);

    marker.markClosed();
    Files.writeString(directory.resolve("other"), "new");
    assertThat(marker.verify()).isEqualTo(Verdict.UNCHANGED);
    Files.writeString(file, "new");
    assertThat(marker.verify()).isEqualTo(Verdict.CHANGED);
    Files.delete(file);
    assertThat(marker.verify()).isEqualTo(Verdict.CHANGED);

    marker.markOpen();
    assertThat(marker.verify()).isEqualTo(Verdict.NOT_CLOSED);
    marker.markCorrupted();
    assertThat(marker.verify()).isEqualTo(Verdict.CHANGED);
    marker.markClosed();
    assertThat(marker.verify()).isEqualTo(Verdict.CHANGED);
  }

  @Test
  void a_subdirectory_is_covered_in_full(@TempDir Path store) throws IOException {
    Path file = Files.createDirectories(store.resolve("data/level0")).resolve("rows");
    Files.writeString(file, "original");
    ShutdownMarker marker = new ShutdownMarker(store, "data");
    marker.markClosed();
    assertThat(marker.verify()).isEqualTo(Verdict.UNCHANGED);

    Files.writeString(file, "modified");

    assertThat(marker.verify()).isEqualTo(Verdict.CHANGED);
  }

  /// A marker that came back after a power loss would make a healthy store look modified.
  @Test
  void the_marker_is_deleted_durably() throws IOException {
    new ShutdownMarker(directory, "*.data").markClosed();
    RecordingFileSystem disk = new RecordingFileSystem(directory);

    new ShutdownMarker(disk.getPath(""), "*.data").markOpen();

    assertThat(disk.operations).containsExactly("delete pawl.closed", "sync /");
  }
}
