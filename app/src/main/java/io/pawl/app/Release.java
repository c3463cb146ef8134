// SPDX-License-Identifier: Apache-2.0
package io.pawl.app;

import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.core.internal.node.Node;
import io.pawl.core.internal.node.NodeBuilder;
import java.util.Optional;

/** Identifies this release of Pawl. */
public final class Release {
  private Release() {}

  /** Starts to configure a node with the catalog and the log of this release. */
  public static NodeBuilder node() {
    return Node.builder().catalog(Features.CATALOG).release(version()).log(new RatisEngine());
  }

  /** Returns the version in the jar's manifest, or {@code development} if not run from a jar. */
  public static String version() {
    return Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
        .orElse("development");
  }
}
