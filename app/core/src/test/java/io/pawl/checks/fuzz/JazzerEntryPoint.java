// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The methods that Jazzer calls, in the process that [JazzerTest] starts.
public final class JazzerEntryPoint {
  private static @Nullable FuzzTarget target;

  private JazzerEntryPoint() {}

  /// Takes the name of a [Target] and an empty directory.
  public static void fuzzerInitialize(String[] arguments) throws IOException {
    target = Target.valueOf(arguments[0]).create(Path.of(arguments[1]));
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    requireNonNull(target).test(Bytes.copyOf(input));
  }
}
