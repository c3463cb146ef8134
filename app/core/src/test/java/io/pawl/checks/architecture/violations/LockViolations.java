// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture.violations;

import io.pawl.core.internal.replica.cluster.OperationContext;
import io.pawl.core.internal.replica.cluster.Upgrades;
import io.pawl.ports.system.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

/// Each class waits while it holds a lock.
public interface LockViolations {
  final class InASynchronizedMethod {
    synchronized void waits(OperationContext context) {
      context.barrier();
    }
  }

  final class InASynchronizedBlock {
    void waits(Scheduler scheduler, CompletableFuture<?> response) {
      synchronized (this) {
        scheduler.waitFor(response);
      }
    }
  }

  final class InAnotherClass {
    Upgrades.Upgraded waits(Lock lock, OperationContext context) {
      lock.lock();
      try {
        return Upgrades.upgrade(context);
      } finally {
        lock.unlock();
      }
    }
  }
}
