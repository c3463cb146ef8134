// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.log.RunningLog;
import java.util.Optional;

/// What a replica contributes to the status of its member.
///
/// @param leader the leader's node name, if it is known
/// @param keyProblem why a key of the key ring cannot be unwrapped
/// @param logProblem why the log cannot serve
/// @param nextSnapshotBytes the disk space that the member's next snapshot may take
public record ReplicaStatus(
    ReplicatedLog.Status log,
    Optional<String> leader,
    long revision,
    ClusterVersion clusterVersion,
    Optional<Fault> keyProblem,
    Optional<String> logProblem,
    long nextSnapshotBytes) {

  static ReplicaStatus of(RunningLog log, StoreApplier applier, UnwrappedKeys keys) {
    return new ReplicaStatus(
        log.status(),
        log.leader().map(RaftMember::node),
        applier.revision(),
        applier.clusterVersion(),
        keys.problem(),
        log.problem(),
        log.nextSnapshotBytes());
  }
}
