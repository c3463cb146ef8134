// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.ports.log.Applicant;
import java.util.concurrent.CompletableFuture;

/// The operations that only the leader can perform, whether it is this member or a remote one.
public interface Leader {

  /// Makes one attempt to append a proposal. The future never completes exceptionally.
  CompletableFuture<Result> propose(Proposal proposal);

  /// Returns a commit index that covers everything any member had applied before the call. Fails
  /// unless a quorum confirms the leadership.
  CompletableFuture<Long> readIndex();

  /// Has the contract of [io.pawl.ports.log.LogMembership#join].
  CompletableFuture<Long> join(Applicant applicant);

  /// Has the contract of [io.pawl.ports.log.LogMembership#remove].
  CompletableFuture<Void> remove(String id);
}
