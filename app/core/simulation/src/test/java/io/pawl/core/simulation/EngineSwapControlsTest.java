// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Plants bugs in an engine and in the store's rewrite, which [EngineSwapTest] must find.
@Tag("faults")
final class EngineSwapControlsTest {
  static Stream<Arguments> bugs() {
    return Stream.of(
        argumentSet(
            "an engine drops a deletion",
            Patch.of("MvStore", "() -> rows.remove(key.toArray())", "() -> {}"),
            "keeps garbage on mvstore"),
        argumentSet(
            "an engine drops rows above 4 KiB",
            Patch.of(
                "MvStore",
                "row.ifPresentOrElse(",
                "row.filter(it -> it.length() <= 4096).ifPresentOrElse("),
            "of the store is missing"),
        argumentSet(
            "an engine compares keys as signed bytes",
            Patch.of(
                "ExactBytesType",
                "ByteArrayDataType.INSTANCE.compare(",
                "java.util.Arrays.compare("),
            "cannot start on mvstore. STORE_CORRUPTED"),
        argumentSet(
            "a rewrite misses the commits that happen during it",
            Patch.of("LocalStore", "generations.copy().ifPresent(it -> it.mirror(changes));", ""),
            "has diverged"),
        argumentSet(
            "a rewrite skips a row between two batches",
            Patch.of(
                "StoreCopy", "rows.next().key())", "rows.next().key().concat(Bytes.utf8(\"!\")))"),
            "have different rows"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void the_property_fails(Patch bug, String message, @TempDir Path directory) throws Exception {
    bug.assertCaught(Tries.class, message, directory);
  }

  private static final class Tries implements Supplier<Stream<Runnable>> {
    /// As many as the property has.
    private static final int TRIES = 20;

    @Override
    public Stream<Runnable> get() {
      EngineSwapTest property = new EngineSwapTest();
      List<Scenario<String>> scenarios = new ArrayList<>();
      JqwikSession.run(
          /* randomSeed= */ "1",
          () -> property.words().sampleStream().limit(TRIES).forEach(scenarios::add));
      return scenarios.stream().map(it -> () -> property.engines_are_interchangeable(it));
    }
  }
}
