// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;

/// Lets a follower finish writing its log before a snapshot replaces it (RATIS-2902).
///
/// Ratis changes its log in memory first, and queues a task for the thread that writes the files.
/// Installing a snapshot discards the queued tasks, but Ratis goes on as if they had run. It then
/// fails on a segment that was never created, or leaves one behind that was never deleted, and the
/// discarded appends get no reply.
///
/// The tasks run in order, so this patch queues one that does nothing, as a barrier: a purge of no
/// segments.
public final class DiscardedWritesPatch {
  private DiscardedWritesPatch() {}

  /// Returns a future that completes once the files reflect every earlier change to the log.
  public static CompletableFuture<?> barrier(RaftLog log) throws IOException {
    Object worker =
        RatisField.LOG_WORKER.get(log instanceof ForwardingLog patched ? patched.log : log);
    Object noSegments =
        RatisMethod.NEW_SEGMENT_LIST.construct(
            "barrier", /* toTruncate */ null, /* toDelete */ List.of());
    Object task = requireNonNull(RatisMethod.QUEUE_PURGE.call(worker, noSegments));
    return (CompletableFuture<?>) requireNonNull(RatisMethod.GET_TASK_FUTURE.call(task));
  }
}
