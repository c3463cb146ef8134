// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VocabularyTest {
  /// Covers comments and messages, which the architecture rules cannot see.
  @Test
  void the_sources_mention_no_key_service_and_no_protocol() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src", "main"))) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(file ->
              assertThat(Files.readString(file)).doesNotContainIgnoringCase("vault", "http"));
    }
  }
}
