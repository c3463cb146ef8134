// SPDX-License-Identifier: Apache-2.0
package io.pawl.app;

import java.util.Optional;

/// Identifies this release of Pawl.
public final class Release {
  private Release() {}

  /// Returns the version in the jar's manifest, or `development` if not run from a jar.
  public static String version() {
    return Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
        .orElse("development");
  }
}
