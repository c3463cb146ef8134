// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.domain.fault.LogError;
import java.util.concurrent.Executor;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.DataBlockingQueue;
import org.apache.ratis.util.TimeDuration;

/// Fails the log if its *worker*, the thread that writes its files, dies. Ratis would not notice:
/// it runs the worker's loop as the only task of an executor, and never checks the task's result.
final class DeadWorkerPatch {
  private DeadWorkerPatch() {}

  /// Queues a second task on the worker's single thread, which therefore runs when the loop ends.
  /// If Ratis has not told the loop to stop by then, the loop has died, for example of an [Error].
  static void watch(RaftLog log, StateMachine.EventApi events) {
    Object worker = RatisField.LOG_WORKER.get(log);
    Executor executor = (Executor) RatisField.WORKER_EXECUTOR.get(worker);
    executor.execute(() -> {
      if (shouldBeRunning(worker)) {
        events.notifyLogFailed(
            LogError.LOG_FAILED.fault(
                "The thread that writes the log has died, possibly of an OutOfMemoryError. Ratis discards the cause."),
            /* failedEntry= */ null);
        discardTasks(worker);
      }
    });
  }

  private static boolean shouldBeRunning(Object worker) {
    return (boolean) RatisField.WORKER_RUNNING.get(worker);
  }

  /// Empties the worker's queue until the log closes. Otherwise, an append could wait for room
  /// while it holds the lock that closing needs. A discarded write is never acknowledged.
  private static void discardTasks(Object worker) {
    var queue = (DataBlockingQueue<?>) RatisField.WORKER_QUEUE.get(worker);
    try {
      while (shouldBeRunning(worker)) {
        queue.poll(TimeDuration.ONE_SECOND);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
