// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.commit.Confidential;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.system.Entropy;
import java.util.concurrent.CompletableFuture;

/// The part of a replica that agrees with the other members on the order of commands. Code that
/// changes or reads the replicated state uses two of its operations: [#propose] appends a command
/// to the log, and [#catchUp] waits until the local [#state] has every acknowledged write.
/// Thread-safe.
public final class Consensus {
  private final RunningLog log;
  private final State state;
  private final Freshness freshness;
  private final ClusterView cluster;
  private final Entropy entropy;

  public Consensus(
      RunningLog log, State state, Freshness freshness, ClusterView cluster, Entropy entropy) {
    this.log = log;
    this.state = state;
    this.freshness = freshness;
    this.cluster = cluster;
    this.entropy = entropy;
  }

  /// Makes one attempt to append a proposal. A command that needs a higher cluster version never
  /// leaves this member, because an older release could not decode it.
  ///
  /// @param proposal a commit or a claim must have been [sealed][SealedCommand#seal]
  public CompletableFuture<Result> propose(Proposal proposal) {
    checkArgument(!(proposal.command() instanceof Confidential), "The command must be sealed.");
    return StateMachine.refusalIfTooNew(state, proposal.command())
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> log.propose(proposal));
  }

  /// Like [#propose], under a new request id.
  public CompletableFuture<Result> proposeOwn(Command command) {
    return propose(new Proposal(newRequestId(), command));
  }

  public RequestId newRequestId() {
    return entropy.requestId(state.revision());
  }

  /// See [Freshness#catchUp].
  public CompletableFuture<Void> catchUp() {
    return freshness.catchUp();
  }

  public boolean isLeader() {
    return log.status().role() == MemberRole.LEADER;
  }

  /// What this member has applied.
  public State state() {
    return state;
  }

  public RunningLog log() {
    return log;
  }

  public Freshness freshness() {
    return freshness;
  }

  public ClusterView cluster() {
    return cluster;
  }
}
