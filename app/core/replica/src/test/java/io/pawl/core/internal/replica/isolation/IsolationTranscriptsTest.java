// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.isolation;

import io.pawl.domain.transcript.Transcript;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the transcripts that show how transactions avoid each isolation anomaly.
final class IsolationTranscriptsTest {
  static List<Transcript> transcripts() {
    return Transcript.allIn(Path.of("src/test/resources/transcripts/isolation"));
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void transactions_respond_as_in_the_transcript(Transcript transcript) {
    IsolationRunner.check(transcript);
  }
}
