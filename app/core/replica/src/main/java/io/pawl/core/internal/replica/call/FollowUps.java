// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Lets a task's follow-up run on the same thread, straight after the task. In the pool's queue, it
 * would wait behind all other tasks, and so would the memory that it holds. Thread-safe.
 */
final class FollowUps {
  /** Set while this thread runs a task. */
  private static final ThreadLocal<Queue<Runnable>> DEFERRED = new ThreadLocal<>();

  private final Executor pool;

  FollowUps(Executor pool) {
    this.pool = pool;
  }

  /** Queues a task, which is then followed by whatever it has passed to {@link #follow}. */
  void execute(Runnable task) {
    pool.execute(
        () -> {
          Queue<Runnable> followUps = new ArrayDeque<>();
          DEFERRED.set(followUps);
          try {
            task.run();
          } finally {
            DEFERRED.remove();
          }
          followUps.forEach(Runnable::run);
        });
  }

  /** Runs a step after this thread's task, or in the pool if this thread has no such task. */
  void follow(Runnable step) {
    Queue<Runnable> followUps = DEFERRED.get();
    if (followUps == null) {
      pool.execute(step);
    } else {
      followUps.add(step);
    }
  }
}
