// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import java.util.List;
import java.util.Optional;

/// Creates the status of a member without problems.
final class TestStatuses {
  private TestStatuses() {}

  static MemberStatus of(RaftMember member, MemberRole role, DiskSpace disk) {
    return new MemberStatus(
        member,
        TestStates.CLUSTER,
        new ReplicatedLog.Status(role, 1, 1, 1, new LogPosition(1, 1)),
        Optional.empty(),
        1,
        "memory",
        new MemberStatus.Versions("test", ClusterVersion.SUPPORTED, ClusterVersion.SUPPORTED),
        "memory",
        List.of(),
        Optional.empty(),
        Optional.empty(),
        disk,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        /* nextSnapshotBytes= */ 0);
  }
}
