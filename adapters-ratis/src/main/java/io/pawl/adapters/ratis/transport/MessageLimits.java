// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.transport;

import io.pawl.ports.log.ReplicatedLog;

/// Limits what members send each other, and what waits to be sent.
public final class MessageLimits {
  /// The largest entry that Ratis replicates: a proposal, its envelope and Ratis' framing.
  /// Appending a larger one makes the leader step down.
  public static final int MAX_ENTRY_BYTES = ReplicatedLog.MAX_PROPOSAL_BYTES + (1 << 10);

  /// The largest gRPC message, for Ratis' own requests and for relayed ones.
  public static final int MAX_MESSAGE_BYTES = 8 << 20;

  /// How many proposals may wait for their batch to be sent, before more are refused.
  public static final int MAX_QUEUED_PROPOSALS = 4096;

  private MessageLimits() {}
}
