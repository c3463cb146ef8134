// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Asks other members about themselves, outside the log. It needs no leader. A future fails within
 * seconds if the member is unreachable.
 */
public interface Peers {

  CompletableFuture<MemberStatus> status(Member member);

  /** The member's state digest after a log entry; empty if it does not know that digest. */
  CompletableFuture<Optional<Long>> digest(Member member, long index);
}
