// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.transcript.RegistryRunner;
import io.pawl.domain.transcript.Transcript;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the transcripts that show each outcome of the [WriterRegistry].
final class RegistryTranscriptsTest {
  static List<Transcript> transcripts() {
    return Transcript.allIn(Path.of("src/test/resources/transcripts/registry"));
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void the_registry_responds_as_in_the_transcript(Transcript transcript) {
    RegistryRunner.check(transcript);
  }
}
