// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.log.Result;

/** A member's log in all its roles. Only the wiring holds one, and hands out the roles. */
public interface RunningLog extends ReplicatedLog, LogMembership, LogMaintenance, AutoCloseable {
  /**
   * Stops replicating, without changing the membership. Pending proposals complete with {@link
   * Result.Unknown}.
   */
  @Override
  void close();
}
