// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.capacity.CapacityCheck;
import io.pawl.core.internal.node.capacity.Headroom;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.replica.ReplicaStatus;
import io.pawl.ports.peers.MemberStatus;

/// Adds what the node knows about a running member to the status of its replica.
final class StatusReporter {
  private final NodeStatus nodeStatus;
  private final MemberIdentity identity;
  private final MemberDisk disk;
  private final CapacityCheck capacity;
  private final Readiness readiness;

  StatusReporter(
      NodeStatus nodeStatus,
      MemberIdentity identity,
      MemberDisk disk,
      CapacityCheck capacity,
      Readiness readiness) {
    this.nodeStatus = nodeStatus;
    this.identity = identity;
    this.disk = disk;
    this.capacity = capacity;
    this.readiness = readiness;
  }

  MemberStatus status(ReplicaStatus replica) {
    Headroom headroom = disk.headroom();
    return nodeStatus.ofMember(
        identity,
        replica.log(),
        replica.leader(),
        replica.revision(),
        capacity.writesRefused(headroom),
        replica.clusterVersion(),
        readiness.reportedToPeers(replica).map(ReadinessProblem::message),
        headroom);
  }
}
