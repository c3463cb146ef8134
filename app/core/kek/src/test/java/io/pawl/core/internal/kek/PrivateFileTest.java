// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A process with write access to the directory cannot substitute its own file for the secret.
final class PrivateFileTest {
  @TempDir Path directory;
  private TestFiles files = new TestFiles(Path.of(""));

  @BeforeEach
  void setUp() {
    files = new TestFiles(directory);
  }

  private static FileChannel open(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
  }

  private static Fault readFailure(Path file, PrivateFile.ChannelOpener opener) {
    return catchThrowableOfType(
        Fault.class, () -> new PrivateFile(file, opener).read(33, bytes -> bytes.length));
  }

  @ParameterizedTest
  @CsvSource({
    "0600, 1000, true",
    "0640, 1000, false",
    "0440, 1000, false",
    "0600, 0, true",
    "0640, 0, true",
    "0440, 0, true",
    "0660, 0, false",
    "0650, 0, false",
    "0644, 0, false",
    "0642, 0, false"
  })
  void only_root_may_let_a_group_read_the_file(String mode, int owner, boolean isPrivate) {
    assertThat(PrivateFile.isPrivate(Integer.parseInt(mode, 8), owner)).isEqualTo(isPrivate);
  }

  @Test
  void a_file_that_is_swapped_in_during_the_read_is_detected() throws IOException {
    Path file = files.file("kek", 32);
    Path aside = directory.resolve("aside");
    Path other = TestFiles.withMode(files.file("other", 32), "rw-r--r--");

    Fault fault =
        readFailure(
            file,
            path -> {
              Files.move(path, aside);
              FileChannel opened = open(Files.move(other, path));
              Files.move(path, other);
              Files.move(aside, path);
              return opened;
            });

    assertThat(fault.sentinel()).isEqualTo(KekError.KEK_INSECURE);
    assertThat(fault.detail()).contains("changed while it was being read");
  }

  @Test
  void a_symbolic_link_that_is_swapped_in_is_not_followed() throws IOException {
    Path file = files.file("kek", 32);
    Path other = files.file("other", 32);

    Fault fault =
        readFailure(
            file,
            path -> {
              Files.delete(path);
              return open(Files.createSymbolicLink(path, other));
            });

    assertThat(fault.sentinel()).isEqualTo(KekError.KEK_UNAVAILABLE);
    assertThat(fault.detail()).contains(file.toString());
  }

  @Test
  void only_the_requested_bytes_are_read_and_they_are_zeroed() throws IOException {
    Path file = files.file("kek", 1000);
    byte[] first = Arrays.copyOf(Files.readAllBytes(file), 33);
    List<byte[]> buffers = new ArrayList<>();

    byte[] read =
        new PrivateFile(file)
            .read(
                33,
                bytes -> {
                  buffers.add(bytes);
                  return bytes.clone();
                });

    assertThat(read).isEqualTo(first);
    assertThat(buffers.get(0)).containsOnly(0);
  }
}
