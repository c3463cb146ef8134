// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.node.monitor.WarningKind;
import io.pawl.ports.peers.MemberStatus;

/// A condition that leads to an outage or to a loss if nobody acts. The node may still be ready.
///
/// @param message says what is wrong and what to do. It is for people, and its wording may change
public record Warning(Kind kind, String message) {

  /// What a node warns of. A later release may add kinds.
  public enum Kind {
    /// This node's latest scheduled backup has failed.
    BACKUP_FAILING,
    /// This node has written no scheduled backup for more than two intervals.
    BACKUP_OVERDUE,
    /// This node's certificate, or that of its CA, expires within a week, or has expired.
    CERTIFICATE_EXPIRING,
    /// This node has rejected its new TLS files, or those in use have a defect.
    CERTIFICATE_INVALID,
    /// Another member does not respond, or is suspended. There is one warning for each.
    MEMBER_UNREACHABLE,
    /// A member's address, or a peer's, belongs to another cluster. A recovery can cause that.
    FOREIGN_PEER,
    /// A recovery has given the database another ID than the one that this node was started with.
    DATABASE_ID_OUTDATED,
    /// This node supports a higher cluster version than the cluster's.
    UPGRADE_UNFINISHED,
    /// This node has two KEKs, or the cluster still needs a replaced one.
    KEK_REPLACEMENT_UNFINISHED,
    /// The key ring is more than half full.
    KEY_RING_FILLING_UP,
    /// The data disk is less than one [reserve][NodeBuilder#diskReserve] away from stopping writes,
    /// or has too little space for an erasure, which has paused.
    DISK_SPACE_LOW,

    /// The cluster has fewer members than this node and its [peers][NodeBuilder#peers].
    TOO_FEW_MEMBERS,

    /// A [Watch] on this node has failed, and the application has not closed it yet. Like any
    /// warning, it appears and ends with the node's next [check][Node#health].
    WATCH_FAILED
  }

  static Warning of(MemberStatus.Warning warning) {
    // `AdviceTest` checks that both enums have the same constants.
    return new Warning(Kind.valueOf(WarningKind.of(warning).name()), warning.message());
  }
}
