// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.KekContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Runs the KEK contract against a key file.
final class FileKekTest implements KekContract {
  private static final Path DIRECTORY = temporaryDirectory();
  private static final Path ONE = generated("one");
  private static final Path ANOTHER = generated("another");

  @Override
  public Kek open() {
    return new KekLocation.InFile(ONE).open();
  }

  @Override
  public Kek openAnother() {
    return new KekLocation.InFile(ANOTHER).open();
  }

  @Test
  void reports_its_kind_as_file() {
    try (Kek kek = open()) {
      assertThat(kek.kind()).isEqualTo("file");
    }
  }

  private static Path temporaryDirectory() {
    try {
      Path directory = Files.createTempDirectory("pawl-kek");
      directory.toFile().deleteOnExit();
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path generated(String name) {
    Path file = DIRECTORY.resolve(name);
    new KekLocation.InFile(file).generate();
    file.toFile().deleteOnExit();
    return file;
  }
}
