// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;

/// Prevents a deadlock when the log closes. Ratis holds the log's lock while it waits for the
/// thread that evicts entries from the log's cache. If that thread is waiting for the lock, both
/// wait forever.
final class EvictionDeadlockPatch {
  private EvictionDeadlockPatch() {}

  /// Ends the eviction thread. Call this before closing the log, and without holding its lock.
  static void stopEviction(RaftLog log) {
    ((AwaitToRun) RatisField.LOG_EVICTION.get(log)).close();
  }
}
