// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import com.google.common.collect.Iterables;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Replays the seeds and the corpus of every target. It does not need Jazzer.
final class CorpusTest {
  @ParameterizedTest
  @EnumSource
  void no_known_input_reveals_a_bug(Target target, @TempDir Path scratch) throws IOException {
    FuzzTarget fuzzed = target.create(scratch);
    for (Bytes input : Iterables.concat(fuzzed.seeds(), Corpus.of(target))) {
      try {
        fuzzed.test(input);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("Failed on " + Corpus.toLine(input), e);
      }
    }
  }
}
