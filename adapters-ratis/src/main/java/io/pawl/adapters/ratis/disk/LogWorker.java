// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.adapters.ratis.reflection.RatisField;
import io.pawl.adapters.ratis.reflection.RatisMethod;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The thread that writes Ratis' log. Closing the log waits for it, but does not wake it from a
 * one-second poll of its queue, which would add up to a second to every shutdown.
 */
final class LogWorker {
  private LogWorker() {}

  /**
   * Tells the thread to exit after its current task, as closing the log does, and wakes it with a
   * purge of no segments. An interrupt could abort a write instead.
   */
  static void stop(RaftLog log) throws IOException {
    Object worker = RatisField.LOG_WORKER.get(log);
    RatisField.WORKER_RUNNING.set(worker, false);
    RatisMethod.PURGE.call(
        worker, RatisMethod.NEW_TRUNCATION_SEGMENTS.construct("stop", null, List.of()));
  }
}
