// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.domain.fault.LogError;
import java.util.concurrent.Executor;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.DataBlockingQueue;
import org.apache.ratis.util.TimeDuration;

/// Ratis does not notice when the thread that writes its log dies. It runs that thread's loop as
/// the only task of an executor, and never checks the task's result.
final class DeadWorkerPatch {
  private DeadWorkerPatch() {}

  /// Fails the log if the loop ends without being told to, for example because of an [Error]. This
  /// method queues a second task, which runs when the loop ends. After a failure, that task lasts
  /// until the log closes.
  static void watch(RaftLog log, StateMachine.EventApi events) {
    Object worker = RatisField.LOG_WORKER.get(log);
    Executor executor = (Executor) RatisField.WORKER_EXECUTOR.get(worker);
    executor.execute(() -> {
      if (isRunning(worker)) {
        events.notifyLogFailed(
            LogError.LOG_FAILED.fault(
                "The thread that writes the log has died, possibly of an OutOfMemoryError. Ratis discards the cause."),
            /* failedEntry= */ null);
        discardTasks(worker);
      }
    });
  }

  private static boolean isRunning(Object worker) {
    return (boolean) RatisField.WORKER_RUNNING.get(worker);
  }

  /// Empties the writer's queue until the log closes. Otherwise, an append could wait for room
  /// while it holds the lock that closing needs. A discarded write is never acknowledged.
  private static void discardTasks(Object worker) {
    var queue = (DataBlockingQueue<?>) RatisField.WORKER_QUEUE.get(worker);
    try {
      while (isRunning(worker)) {
        queue.poll(TimeDuration.ONE_SECOND);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
