// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.monitor.MemberMonitor;
import io.pawl.core.internal.node.peers.BackupSpool;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.cluster.DivergenceCheck;
import io.pawl.core.internal.replica.cluster.PeriodicSurvey;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A member of a cluster in this process: a [Replica] on the real adapters. [MemberStartup] has
/// started it, and it runs until it is closed.
public final class RunningMember implements AutoCloseable {
  private final RaftMember self;
  private final Replica replica;
  private final Admission admission;
  private final Housekeeping housekeeping;
  private final DivergenceCheck divergence;
  private final CompletableFuture<Fault> failure;
  private final ResourceStack parts;

  RunningMember(
      RaftMember self,
      Replica replica,
      Admission admission,
      Housekeeping housekeeping,
      DivergenceCheck divergence,
      CompletableFuture<Fault> failure,
      ResourceStack parts) {
    this.self = self;
    this.replica = replica;
    this.admission = admission;
    this.housekeeping = housekeeping;
    this.divergence = divergence;
    this.failure = failure;
    this.parts = parts;
  }

  public RaftMember self() {
    return self;
  }

  public Replica replica() {
    return replica;
  }

  public BackupSpool spool() {
    return housekeeping.spool();
  }

  public Admission admission() {
    return admission;
  }

  public PeriodicSurvey survey() {
    return housekeeping.survey();
  }

  public MemberMonitor monitor() {
    return housekeeping.monitor();
  }

  /// Writes a backup to a new file, which appears once it is verified.
  public void backUp(Path file) {
    housekeeping.backups().publish(file);
  }

  /// Completes with the first reason why this member cannot continue. Any thread may complete it,
  /// so callbacks must not block.
  public CompletableFuture<Fault> failure() {
    return failure;
  }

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
    parts.close();
  }
}
