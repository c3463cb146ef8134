// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.machine.ClusterVersion;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VersionMarkerTest {
  @TempDir Path directory;

  @Test
  void a_release_refuses_a_directory_that_a_later_one_has_marked() {
    Path file = directory.resolve("version");

    open(file).raiseTo(new ClusterVersion(ClusterVersion.SUPPORTED.value() + 1));

    assertThatThrownBy(() -> open(file)).hasMessageContaining("RELEASE_TOO_OLD");
  }

  /// A service manager restarts a node after a disk error, but not after invalid input.
  @Test
  void a_failed_read_is_a_disk_error() {
    assertThatThrownBy(() -> open(directory)).hasMessageContaining("STORE_UNAVAILABLE");
  }

  @Test
  void a_huge_file_is_ignored_without_being_loaded() throws IOException {
    Path file = directory.resolve("version");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(1L << 31);
    }

    assertThat(open(file).get()).isEqualTo(ClusterVersion.INITIAL);
  }

  @Test
  void a_flipped_bit_never_passes_for_a_newer_version_and_is_repaired() throws IOException {
    Path file = directory.resolve("version");
    open(file).raiseTo(ClusterVersion.SUPPORTED);
    byte[] intact = Files.readAllBytes(file);

    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      open(Files.write(file, damaged)).raiseTo(ClusterVersion.SUPPORTED);

      assertThat(file).hasBinaryContent(intact);
    }
  }

  @Test
  void a_number_that_is_no_version_counts_as_damage() throws IOException {
    Path file = Files.writeString(directory.resolve("version"), "65536");

    assertThat(open(file).get()).isEqualTo(ClusterVersion.INITIAL);
  }

  private static VersionMarker open(Path file) {
    return VersionMarker.open(() -> file);
  }
}
