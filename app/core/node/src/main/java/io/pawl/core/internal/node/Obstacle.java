// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

/** Why a node cannot become ready until an operator initializes a cluster or starts other nodes. */
public enum Obstacle {
  /**
   * The node is ready, or is waiting to join an existing database, joining, catching up, repairing
   * itself or waiting for its KEK.
   */
  NONE,

  /** It has no data and no database ID, and none of its peers has reported a database. */
  NO_CLUSTER,

  /** Its member knows no leader, or is suspended until it finds a cluster that has one. */
  NO_QUORUM
}
