// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;

/// Closing the log holds its lock while it waits for the thread that evicts entries from its cache.
/// If that thread is waiting for the lock, both wait forever.
final class EvictionDeadlockPatch {
  private EvictionDeadlockPatch() {}

  /// Ends the thread. Call this before closing the log, and without holding its lock.
  static void stopEviction(RaftLog log) {
    ((AwaitToRun) RatisField.LOG_EVICTION.get(log)).close();
  }
}
