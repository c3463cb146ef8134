// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileIdentityTest {
  @Test
  void a_file_is_in_place_only_while_its_path_leads_to_it(@TempDir Path home) throws IOException {
    Path file = Files.writeString(home.resolve("file"), "rows");
    FileIdentity identity = new FileIdentity(file);
    Files.writeString(file, "other rows");
    identity.requireInPlace();

    Path moved = Files.move(file, home.resolve("moved"));
    assertThat(identity.isInPlace()).isFalse();

    Files.copy(moved, file);
    assertThat(identity.isInPlace()).isFalse();
    assertThatIOException()
        .isThrownBy(identity::requireInPlace)
        .withMessageStartingWith(file + " was moved");
  }
}
