// SPDX-License-Identifier: Apache-2.0
/// Runs a replica as a process with real files and connections. Start at
/// [io.pawl.core.internal.node.NodeStartup#start].
///
/// A *node* is one process with one data directory. A *member* is a participant in a Raft cluster,
/// with its own id, log and store. A node runs at most one member at a time, and none before it has
/// joined. To repair itself, it restarts its member or replaces it with a new one.
///
/// While the caller of `NodeBuilder.start` waits, a standalone node normally starts like this:
///
/// ```
/// Thread           Class           Step
/// pawl-operation   NodeStartup     runs the numbered steps of its method assemble
///                  NodeResources   opens the KEK, and locks the data directory
/// pawl-lifecycle   Supervisor      starts the stored member, if the Lifecycle lets it run
///                  MemberStartup   opens the store, unwraps the keys, and starts the Raft log
///                  LogRecovery     authenticates the whole log, and repairs what a crash left
/// those of Ratis   RatisLog        elects the member and replays the log, in the background
/// pawl-operation   NodeStartup     resumes once the log runs, and starts to listen and to poll
///                  RunningNode     repeats a check in awaitReady, until the node is ready
///                  Readiness       passes after the election, the replay and a read barrier
/// ```
///
/// The `Lifecycle` decides about joins, repairs and recoveries. It lets an intact member start at
/// once, so you can skip it, and go from `Supervisor.startMember` to `MemberStartup`.
///
/// A new database must also commit its first keys before it is ready. The start of a node with
/// peers returns without waiting for readiness.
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
