// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture.violations;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Each method starts or ends threads behind their owner's back.
public final class ThreadViolations {
  public ThreadViolations(Executor executor) {
    executor.execute(this::startsAThread);
  }

  void startsAThread() {
    new Thread(() -> {}).start();
  }

  Executor createsAPool() {
    return Executors.newCachedThreadPool();
  }

  void shutsDownAPool(ExecutorService pool) {
    pool.shutdown();
  }

  CompletableFuture<Void> usesTheCommonPool() {
    return CompletableFuture.runAsync(() -> {});
  }
}
