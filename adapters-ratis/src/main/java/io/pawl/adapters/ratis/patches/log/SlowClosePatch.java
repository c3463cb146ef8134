// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Closing the log waits for the thread that writes it, but does not wake that thread from a
 * one-second poll of its queue. That would add up to a second to every shutdown.
 */
final class SlowClosePatch {
  private SlowClosePatch() {}

  /**
   * Tells the thread to exit after its current task, as closing the log does, and wakes it with a
   * purge of no segments. An interrupt could abort a write instead.
   */
  static void stopWorker(RaftLog log) throws IOException {
    Object worker = RatisField.LOG_WORKER.get(log);
    RatisField.WORKER_RUNNING.set(worker, false);
    RatisMethod.PURGE.call(
        worker, RatisMethod.NEW_TRUNCATION_SEGMENTS.construct("stop", null, List.of()));
  }
}
