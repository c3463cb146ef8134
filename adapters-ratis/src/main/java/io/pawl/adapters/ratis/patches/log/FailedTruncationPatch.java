// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.domain.fault.LogError;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;

/// Fails the log if its files cannot be truncated (RATIS-2902).
///
/// Ratis ignores an I/O error below the last index that it has written, on the assumption that a
/// snapshot has made the task obsolete. A truncation therefore reports success although the entries
/// are still on disk. A follower would acknowledge a snapshot that contradicts them, and after a
/// restart it would vote as if it had only those entries.
///
/// A truncation that is part of an append needs no patch, because Ratis closes the log when the
/// next entry does not follow the last one written.
final class FailedTruncationPatch {
  private FailedTruncationPatch() {}

  /// Removes the entries from `index` on. No entry may be appended during this call.
  static CompletableFuture<Long> truncate(RaftLog log, long index, StateMachine.EventApi events) {
    return log.truncate(index)
        .thenApply(end -> {
          // Ratis lowers the flush index only after it has truncated the files.
          if (log.getFlushIndex() >= index) {
            throw LogError.LOG_FAILED.fault(
                "Cannot remove the entries from %s on from the log's files. Ratis logs the cause at the level INFO.",
                index);
          }
          return end;
        })
        .whenComplete((_, failure) -> {
          if (failure != null) {
            events.notifyLogFailed(failure, /* failedEntry= */ null);
          }
        });
  }
}
