// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import io.pawl.core.internal.replica.Patch;
import java.io.IOException;
import java.nio.file.Path;

/** A test build that supports one more cluster version than this one, with one more command. */
final class NextRelease {
  /** The route that proposes the new command. */
  static final String ROUTE = "/v1/cluster/next";

  private static final Patch PATCH =
      Patch.of(
              "Features",
              "KvFeature(),",
              "KvFeature(), new %s(),".formatted(NextFeature.class.getName()))
          .and(Patch.of("ClusterVersion", "SUPPORTED = V6;", "SUPPORTED = new ClusterVersion(7);"));

  private NextRelease() {}

  /**
   * Compiles the patched classes, which replace this build's if they come first on the class path.
   */
  static Path build(Path directory) throws IOException {
    return PATCH.compile(directory);
  }
}
