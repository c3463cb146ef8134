// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A new KEK is random, and never overwrites an existing file.
final class KekGenerationTest {
  @TempDir Path directory;

  @Test
  void a_new_kek_has_32_bytes_and_mode_0600_and_can_be_opened() throws IOException {
    Path file = directory.resolve("kek");

    new KekLocation.InFile(file).generate();

    assertThat(Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).isTrue();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(Files.size(file)).isEqualTo(32);
    assertThat(new TestFiles(directory).names()).containsExactly("kek");
    new KekLocation.InFile(file).open().close();
  }

  @Test
  void generated_keks_are_distinct() throws IOException {
    Set<Bytes> keys = new HashSet<>();
    for (int n = 0; n < 20; n++) {
      Path file = directory.resolve("kek" + n);
      new KekLocation.InFile(file).generate();
      keys.add(Bytes.copyOf(Files.readAllBytes(file)));
    }
    assertThat(keys).hasSize(20);
  }

  @Test
  void an_existing_file_is_never_overwritten() throws IOException {
    TestFiles files = new TestFiles(directory);
    byte[] bytes = {1, 2, 3};
    Path file = files.file("file", bytes);
    Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("nowhere"));
    Path inside = Files.createDirectory(directory.resolve("directory"));

    for (Path existing : new Path[] {file, link, inside, files.pipe("pipe"), Path.of("/")}) {
      assertThat(failureOf(existing)).isEqualTo(KekError.KEK_EXISTS);
    }

    assertThat(Files.readAllBytes(file)).isEqualTo(bytes);
    assertThat(files.names()).containsExactly("directory", "file", "link", "pipe");
  }

  @Test
  void if_many_threads_create_the_same_file_only_one_succeeds() throws IOException {
    Path file = directory.resolve("kek");
    ConcurrentLinkedQueue<Sentinel> failures = new ConcurrentLinkedQueue<>();

    IntStream.range(0, 32)
        .parallel()
        .forEach(n -> {
          try {
            new KekLocation.InFile(file).generate();
          } catch (Fault fault) {
            failures.add(fault.sentinel());
          }
        });

    assertThat(failures).hasSize(31).containsOnly(KekError.KEK_EXISTS);
    assertThat(new TestFiles(directory).names()).containsExactly("kek");
    new KekLocation.InFile(file).open().close();
  }

  @Test
  void generating_a_kek_in_a_missing_directory_fails() throws IOException {
    assertThat(failureOf(directory.resolve("no").resolve("kek")))
        .isEqualTo(KekError.KEK_UNAVAILABLE);
    assertThat(new TestFiles(directory).names()).isEmpty();
  }

  private static Sentinel failureOf(Path file) {
    return catchThrowableOfType(Fault.class, () -> new KekLocation.InFile(file).generate())
        .sentinel();
  }
}
