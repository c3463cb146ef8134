// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.log.ClusterVersion;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VersionMarkerTest {
  @TempDir Path directory;

  @Test
  void a_release_refuses_a_directory_that_a_later_one_has_marked() {
    Path file = directory.resolve("version");

    VersionMarker.open(file).raiseTo(new ClusterVersion(ClusterVersion.SUPPORTED.value() + 1));

    assertThatThrownBy(() -> VersionMarker.open(file)).hasMessageContaining("RELEASE_TOO_OLD");
  }

  /** A service manager restarts a node after a disk error, but not after invalid input. */
  @Test
  void a_failed_read_is_a_disk_error() {
    assertThatThrownBy(() -> VersionMarker.open(directory))
        .hasMessageContaining("STORE_UNAVAILABLE");
  }

  @Test
  void a_huge_file_is_refused_without_being_loaded() throws IOException {
    Path file = directory.resolve("version");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(1L << 31);
    }

    assertThatThrownBy(() -> VersionMarker.open(file)).hasMessageContaining("FILE_UNREADABLE");
  }
}
