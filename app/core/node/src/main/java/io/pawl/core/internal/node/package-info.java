// SPDX-License-Identifier: Apache-2.0
/// Runs a replica as a process with real files and connections. Start at
/// [io.pawl.core.internal.node.NodeStartup#start].
///
/// A *node* is one process with one data directory. A *member* is a participant in a Raft cluster,
/// with its own id, log and store. A node runs at most one member at a time, and none before it has
/// joined. To repair itself, it restarts its member or replaces it with a new one.
///
/// From the API's `NodeBuilder.start` until the Raft log runs, a start passes through these files:
///
/// ```
/// 1. NodeStartup     creates the node's parts, and starts them in order
/// 2. NodeResources   opens the KEK, locks the data directory, and creates the threads
/// 3. Supervisor      starts the stored member, if the Lifecycle decides that it may run
/// 4. MemberStartup   opens the store, unwraps the keys, and starts the Raft log
/// ```
///
/// The result is three objects that contain one another:
///
/// ```
/// RunningNode        the directory, the threads and the listener, until the node is closed
///   RunningMember    the real store, the Raft log and the periodic work, until the member stops
///     Replica        the state machine and its keys, which use only ports and can be simulated
/// ```
///
/// Three values describe a member:
///
/// ```
/// RaftMember         its id and addresses, as the cluster's configuration lists them
/// MemberIdentity     what the manifest of its data directory records about it
/// MemberStatus       what it reports to its peers, even while it is suspended and must not run
/// ```
///
/// Applications see none of these. The API's `Node` wraps a `RunningNode`, and its `Member` is an
/// entry in the list that `Database.members` returns.
@NullMarked
package io.pawl.core.internal.node;

import org.jspecify.annotations.NullMarked;
