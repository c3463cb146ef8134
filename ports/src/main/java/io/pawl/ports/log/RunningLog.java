// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.machine.Result;

/// Everything that a running member's log can do. A class that needs only a part of that takes one
/// of the three narrower interfaces.
public interface RunningLog extends ReplicatedLog, LogMembership, LogMaintenance, AutoCloseable {
  /// Stops replicating, without changing the membership. Pending proposals complete with
  /// [Result.Unknown].
  @Override
  void close();
}
