// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.node.monitor.WarningKind;
import io.pawl.ports.peers.MemberStatus;

/**
 * A condition that leads to an outage or to a loss if nobody acts. The node may still be ready.
 *
 * @param message says what is wrong and what to do. It is for people, and its wording may change
 */
public record Warning(Kind kind, String message) {

  /** What a node warns of. A later release may add kinds. */
  public enum Kind {
    /** This node's latest scheduled backup has failed. */
    BACKUP_FAILING,
    /** This node has written no scheduled backup for more than two intervals. */
    BACKUP_OVERDUE,
    /** This node's certificate, or that of its CA, expires within a week, or has expired. */
    CERTIFICATE_EXPIRING,
    /** This node has rejected its new TLS files, or those in use have a defect. */
    CERTIFICATE_INVALID,
    /** Another member does not respond, or is suspended. There is one warning for each. */
    MEMBER_UNREACHABLE,
    /** This node supports a higher cluster version than the cluster's. */
    UPGRADE_UNFINISHED,
    /** This node has two KEKs, or the cluster still needs a replaced one. */
    KEK_REPLACEMENT_UNFINISHED,
    /** The key ring is more than half full. */
    KEY_RING_FILLING_UP,
    /** The rows take more than 90% of what this node's heap allows. */
    ROW_LIMIT_NEAR,
    /** The data disk has less than twice its {@linkplain NodeBuilder#diskReserve reserve} free. */
    DISK_SPACE_LOW
  }

  static Warning of(MemberStatus.Warning warning) {
    return new Warning(Kind.valueOf(WarningKind.of(warning).name()), warning.message());
  }
}
