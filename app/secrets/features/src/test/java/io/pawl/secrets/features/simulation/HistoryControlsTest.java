// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants a bug for each check of a {@link History}. The default seeds must find it. */
@Tag("long")
final class HistoryControlsTest {
  static Stream<Arguments> bugs() {
    return Stream.of(
        argumentSet("a retry is applied again", CoreBugs.NO_DEDUPLICATION, "Versions written by"),
        argumentSet(
            "a read skips its barrier",
            Patch.of(
                "Pipeline",
                "return attempt(execution, operation, operation.is(Trait.BARRIER_FIRST))",
                "return attempt(execution, operation, operation.is(Trait.BARRIER_FIRST) && operation.writes())"),
            "Not linearizable"),
        argumentSet(
            "a write's authorization is not checked when it is applied",
            Patch.of("SecretStoreExtension", "access.holdsIn(state)", "true"),
            "A revoked or expired credential was accepted"),
        argumentSet(
            "a member that lags denies a new token",
            Patch.of(
                "Pipeline",
                "fault.sentinel() == ApiError.NOT_AUTHENTICATED",
                "fault.sentinel() == AccessError.TOKEN_UNKNOWN"),
            "A valid credential was denied"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void the_simulation_fails(Patch bug, String message, @TempDir Path directory) throws Exception {
    bug.assertCaught(DefaultSeeds.class, message, directory);
  }

  private static final class DefaultSeeds implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return LongStream.range(0, SimulationTest.DEFAULT_SEEDS).mapToObj(seed -> () -> Run.of(seed));
    }
  }
}
