// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.monitor.MemberMonitor;
import io.pawl.core.internal.node.peers.BackupSpool;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.cluster.DivergenceCheck;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.support.ResourceStack;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A member of a cluster in this process: a [Replica] on the real adapters. [MemberAssembly] builds
/// and starts it.
///
/// @param failure completes with the first reason why this member cannot continue. Callbacks must
///   not block
public record RunningMember(
    Member self,
    Replica replica,
    BackupSpool spool,
    Admission admission,
    MemberMonitor monitor,
    MemberBackups backups,
    DivergenceCheck divergence,
    CompletableFuture<Fault> failure,
    ResourceStack resources)
    implements AutoCloseable {

  public RunningLog log() {
    return replica.consensus().log();
  }

  public MemberStatus status() {
    return cluster().self().get();
  }

  /// Blocks until another member has taken over as the leader, or none can.
  public void transferLeadership() {
    cluster().transferLeadership().join();
  }

  /// Returns a fault if this member's state has diverged from that of the others.
  public Optional<Fault> checkDivergence() {
    return divergence.compareAfter(replica.applier().applied().index()).join();
  }

  private ClusterView cluster() {
    return replica.consensus().cluster();
  }

  @Override
  public void close() {
    resources.close();
  }
}
