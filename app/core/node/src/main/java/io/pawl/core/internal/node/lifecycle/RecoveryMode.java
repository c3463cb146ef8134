// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.domain.key.ClusterId;

/// What a recovery may lose, and whether the new cluster continues the same database.
public enum RecoveryMode {
  /// Loses no acknowledged write, and leaves no other cluster, so the database keeps its ID.
  LOSSLESS,

  /// Turns a copied directory into a separate database, because its original may still run.
  FORK,

  /// May lose writes that other members still have, so the ID changes.
  FORCED;

  public static RecoveryMode of(boolean force) {
    return force ? FORCED : LOSSLESS;
  }

  /// Returns the id of the cluster that a node recovers from another.
  public ClusterId successorOf(ClusterId old, String node, long random) {
    return switch (this) {
      case LOSSLESS -> old.recoveredBy(node, (int) random);
      case FORK -> ClusterId.initializedBy(node, random);
      case FORCED -> old.succeededBy(node, random);
    };
  }
}
