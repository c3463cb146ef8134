// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/// A node's metrics. The two counters start at zero with the node, and never decrease.
///
/// `rows` describes this node's copy of the database, and is measured about twice a second. It is
/// empty while the node has no usable copy: until it is first ready, during a repair, and once it
/// has stopped.
///
/// @param commits the transactions that were started on this node, and are known to have committed
///   writes. Transactions that only read do not count
/// @param conflicts the runs of functions that this node has discarded, because rows that they read
///   had changed, or because it was another transaction's turn
/// @param rows the rows in all tables
/// @param isLeader whether this node believes that it leads the cluster. **This is not a lock:** a
///   paused leader still reports true for seconds after its successor has been elected
/// @param lastBackup when this node's latest scheduled backup began. Empty if there is none, and
///   after a start, until the node has reached a quorum and has verified that backup
/// @param certificateExpiry when this node's certificate or that of its CA expires, whichever is
///   first. Empty without TLS
public record Metrics(
    long commits,
    long conflicts,
    OptionalLong rows,
    boolean isLeader,
    Optional<Instant> lastBackup,
    Optional<Instant> certificateExpiry) {}
