// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import io.pawl.domain.fault.LogError;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;

/**
 * The thread that writes Ratis' log. Closing the log waits for it, but does not wake it from a
 * one-second poll of its queue, which would add up to a second to every shutdown.
 */
final class DeadWorkerPatch {
  private DeadWorkerPatch() {}

  /**
   * Fails the log if an {@link Error} ends the thread's loop. Ratis runs that loop as the only task
   * of an executor, and never checks the task's result. This method queues a second task, which
   * runs when the loop ends, and reports a failure unless the loop was told to stop.
   */
  static void watch(RaftLog log, StateMachine.EventApi events) {
    Object worker = RatisField.LOG_WORKER.get(log);
    Executor executor = (Executor) RatisField.WORKER_EXECUTOR.get(worker);
    executor.execute(
        () -> {
          if ((boolean) RatisField.WORKER_RUNNING.get(worker)) {
            events.notifyLogFailed(
                LogError.LOG_FAILED.fault(
                    "The thread that writes the log has died, possibly of an OutOfMemoryError. Ratis discards the cause."),
                /* failedEntry= */ null);
          }
        });
  }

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
