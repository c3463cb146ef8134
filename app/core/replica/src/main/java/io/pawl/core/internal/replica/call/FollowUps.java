// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/// Lets a task's follow-up run on the same thread, straight after the task. In the pool's queue, it
/// would wait behind all other tasks, and so would the memory that it holds. Thread-safe.
final class FollowUps {
  /// Bound while this thread runs a task.
  private static final ScopedValue<Queue<Runnable>> DEFERRED = ScopedValue.newInstance();

  private final Executor pool;

  FollowUps(Executor pool) {
    this.pool = pool;
  }

  /// Queues a task, which is then followed by whatever it has passed to [#follow].
  void execute(Runnable task) {
    pool.execute(() -> {
      Queue<Runnable> followUps = new ArrayDeque<>();
      ScopedValue.where(DEFERRED, followUps).run(task);
      followUps.forEach(Runnable::run);
    });
  }

  /// Runs a step after this thread's task, or in the pool if this thread has no such task.
  void follow(Runnable step) {
    if (DEFERRED.isBound()) {
      DEFERRED.get().add(step);
    } else {
      pool.execute(step);
    }
  }
}
