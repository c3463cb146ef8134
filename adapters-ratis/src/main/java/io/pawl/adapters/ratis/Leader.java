// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.ports.Member;
import java.util.concurrent.CompletableFuture;

/** The operations that only the leader can perform, whether it is this member or another one. */
interface Leader {

  /** Never fails. */
  CompletableFuture<Result> propose(Proposal proposal);

  /**
   * Returns a commit index that covers everything any member had applied before the call. Fails if
   * a quorum does not confirm the leader.
   */
  CompletableFuture<Long> readIndex();

  CompletableFuture<Long> join(Member node, boolean wasMember);

  CompletableFuture<Void> remove(String id);
}
