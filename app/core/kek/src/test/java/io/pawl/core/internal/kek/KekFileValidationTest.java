// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Insecure and malformed KEK files are rejected, without blocking or creating any file.
final class KekFileValidationTest {
  @TempDir Path directory;
  private TestFiles files = new TestFiles(Path.of(""));

  @BeforeEach
  void setUp() {
    files = new TestFiles(directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-------", "r--------", "rwx------"})
  void a_32_byte_file_that_only_its_owner_can_access_is_accepted(String mode) throws IOException {
    Path file = TestFiles.withMode(files.file("kek", 32), mode);

    try (Kek kek = new KekLocation.InFile(file).open()) {
      assertThat(kek.id()).hasSize(8);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "rw-r--r--, 0644",
    "rw----r--, 0604",
    "rw--w----, 0620",
    "rw-----w-, 0602",
    "rw---x---, 0610",
    "rw------x, 0601"
  })
  void a_file_that_other_users_can_access_is_insecure(String mode, String expected)
      throws IOException {
    Path file = TestFiles.withMode(files.file("kek", 32), mode);

    assertRejected(file, KekError.KEK_INSECURE, "has mode " + expected);
  }

  @ParameterizedTest
  @CsvSource({
    "0, has 0 bytes",
    "1, has 1 bytes",
    "31, has 31 bytes",
    "34, has more than 32 bytes",
    "64, has more than 32 bytes",
    "1000000, has more than 32 bytes"
  })
  void a_file_of_the_wrong_size_is_malformed(int length, String expected) throws IOException {
    assertRejected(files.file("kek", length), KekError.KEK_MALFORMED, expected);
  }

  @Test
  void the_error_points_out_a_trailing_newline() throws IOException {
    byte[] bytes = new byte[33];
    Arrays.fill(bytes, (byte) 'k');
    assertRejected(
        files.file("more", bytes.clone()), KekError.KEK_MALFORMED, "has more than 32 bytes");

    bytes[32] = '\n';
    assertRejected(
        files.file("kek", bytes), KekError.KEK_MALFORMED, "has a newline after the 32-byte key");
  }

  @Test
  void a_key_in_a_kubernetes_secret_volume_is_accepted() throws IOException {
    Path version = Files.createDirectory(directory.resolve("..2026_01_01"));
    TestFiles.withMode(new TestFiles(version).file("kek", 32), "r--------");
    Files.createSymbolicLink(directory.resolve("..data"), version.getFileName());
    Path link = Files.createSymbolicLink(directory.resolve("kek"), Path.of("..data/kek"));
    Files.setAttribute(directory, "unix:mode", 03777);

    try (Kek kek = new KekLocation.InFile(link).open()) {
      assertThat(kek.id()).hasSize(8);
    }
  }

  @Test
  void a_symbolic_link_is_judged_by_its_target() throws IOException {
    Path file = TestFiles.withMode(files.file("kek", 32), "rw-r--r--");
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);
    Path dangling =
        Files.createSymbolicLink(directory.resolve("dangling"), directory.resolve("no"));

    assertRejected(link, KekError.KEK_INSECURE, "has mode 0644");
    assertRejected(dangling, KekError.KEK_UNAVAILABLE, "no such file");
  }

  @Test
  void pipes_directories_and_devices_are_rejected_without_blocking() throws IOException {
    Path inner = Files.createDirectory(directory.resolve("directory"));
    for (Path file : List.of(files.pipe("pipe"), inner, Path.of("/dev/zero"))) {
      assertRejected(file, KekError.KEK_INSECURE, "is not a regular file");
    }
  }

  @Test
  void a_missing_file_is_unavailable() throws IOException {
    assertRejected(directory.resolve("kek"), KekError.KEK_UNAVAILABLE, "no such file");
    assertRejected(
        directory.resolve("no").resolve("kek"), KekError.KEK_UNAVAILABLE, "no such file");
    assertRejected(files.file("file", 32).resolve("kek"), KekError.KEK_UNAVAILABLE, "Cannot read");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "When run as root, it needs a file in /proc")
  void a_file_without_read_permission_is_unavailable() throws IOException {
    Path writeOnly = TestFiles.withMode(files.file("kek", 32), "-w-------");
    // Root can read any ordinary file, but not a write-only setting of the kernel.
    Path file = Files.isReadable(writeOnly) ? Path.of("/proc/sys/vm/drop_caches") : writeOnly;

    assertRejected(file, KekError.KEK_UNAVAILABLE, "permission denied");
  }

  @Test
  void opening_an_unconfigured_kek_fails_with_kek_required() {
    Fault fault = catchThrowableOfType(Fault.class, () -> new KekLocation.Unconfigured().open());

    assertThat(fault.sentinel()).isEqualTo(KekError.KEK_REQUIRED);
  }

  /// Asserts a one-line error that names the file but reveals none of its content, and that no file
  /// was created or deleted.
  private void assertRejected(Path file, Sentinel sentinel, String detail) throws IOException {
    List<String> before = files.names();

    Fault fault = catchThrowableOfType(Fault.class, () -> new KekLocation.InFile(file).open());

    assertThat(fault.sentinel()).isEqualTo(sentinel);
    assertThat(fault.detail()).contains(file.toString(), detail).hasLineCount(1);
    assertThat(files.names()).containsExactlyElementsOf(before);
    if (Files.isRegularFile(file) && Files.isReadable(file) && Files.size(file) > 8) {
      assertDoesNotReveal(Files.readAllBytes(file), fault);
    }
  }

  private static void assertDoesNotReveal(byte[] key, Throwable failure) {
    byte[] prefix = Arrays.copyOf(key, 4);
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      assertThat(cause.toString())
          .doesNotContainIgnoringCase(HexFormat.of().formatHex(prefix))
          .doesNotContain(Arrays.toString(prefix).replaceAll("[\\[\\]]", ""));
    }
  }
}
