// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Queries other members directly, bypassing the log, so it works without a leader. A future fails
 * within seconds if the member is unreachable.
 */
public interface Peers {

  CompletableFuture<MemberStatus> status(Member member);

  /** Returns the member's state digest at a log index, or empty if it has none for that index. */
  CompletableFuture<Optional<Long>> digest(Member member, long index);
}
