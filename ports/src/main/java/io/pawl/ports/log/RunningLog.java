// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.machine.Result;

/// All interfaces of a running member's log. Only the code that assembles a member holds this type.
/// Other classes receive just the interface that they need.
public interface RunningLog extends ReplicatedLog, LogMembership, LogMaintenance, AutoCloseable {
  /// Stops replicating, without changing the membership. Pending proposals complete with
  /// [Result.Unknown].
  @Override
  void close();
}
