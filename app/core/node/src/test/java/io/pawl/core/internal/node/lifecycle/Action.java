// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

/// One thing that happens to a node.
///
/// @param peers a bit for each node: one side of a partition, or the nodes whose responses arrive
/// @param effects how many effects the node performs before it pauses, and so may crash
record Action(Kind kind, int node, int peers, int effects) {
  Action(Kind kind, int node) {
    this(kind, node, Simulation.EVERYONE, Simulation.TO_COMPLETION);
  }

  enum Kind {
    POLL,
    ELECT,
    WRITE,
    /// Launches a node that is down, or lets a paused one continue.
    RESUME,
    CRASH,
    /// Restarts every node, which leaves no leader.
    RESTART_ALL,
    PARTITION,
    HEAL,
    LOSE_DISK,
    MOVE_DISK,
    CORRUPT_STORE,
    CORRUPT_LOG,
    LOSE_VOTE,
    TOGGLE_KEK,
    REMOVE,
    RECOVER,
    /// Recovers on one side of a new partition.
    RECOVER_APART,

    // The mistakes of an operator whose nodes are configured with the database's ID.

    /// Restarts a node on an empty directory, as after a typo or without its volume.
    WRONG_PATH,
    LATE_MOUNT,
    /// Destroys the disks of any subset of the nodes.
    LOSE_VOLUMES,
    /// Restarts a node with any subset of the nodes as its peers. With none, it is standalone.
    WRONG_PEERS,
    CREATE_IF_EMPTY,
    /// Creates a database on a wrong path, and configures that one node with the new ID.
    CREATE_AND_ADOPT,
    FOLLOW_ADVICE,
    /// Restarts a node, and forces a recovery there while a subset of the nodes is slow to respond.
    FORCE_WHILE_SLOW,
    /// See [Deployments#rollOutWithoutVolumes].
    ROLL_OUT_WITHOUT_VOLUMES,
    /// See [Deployments#returnAfterRecovery].
    RETURN_AFTER_RECOVERY
  }
}
