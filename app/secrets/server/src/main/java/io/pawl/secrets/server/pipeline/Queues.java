// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.domain.machine.Proposal;

/** Where the requests of a member take turns at the blocking pool and at the log. */
record Queues(FairQueue blocking, FairQueue proposals) {
  /** Limits an account to half of the blocking pool. */
  private static final int BLOCKING_TASKS_PER_ACCOUNT = 2;

  /** Two full log entries, so that one can fill while the other is replicated. */
  private static final int PROPOSAL_BYTES_PER_ACCOUNT = 2 << 20;

  /** Limits an account to 512 small proposals. */
  private static final int MIN_PROPOSAL_BYTES = 4 << 10;

  Queues() {
    this(new FairQueue(BLOCKING_TASKS_PER_ACCOUNT), new FairQueue(PROPOSAL_BYTES_PER_ACCOUNT));
  }

  /** Estimates a proposal's memory from the request's length, because it is not encoded yet. */
  static long weight(Request request, Proposal proposal) {
    return Math.max(MIN_PROPOSAL_BYTES, request.length() + proposal.command().applyWeight());
  }
}
