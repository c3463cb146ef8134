// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.ports.system.Scheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Each method waits for a retry in a way that a simulation cannot control.
interface RetryViolations {
  default void sleeps() throws InterruptedException {
    Thread.sleep(1);
  }

  default void sleepsInATimeUnit() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(1);
  }

  default Object joins(CompletableFuture<?> attempt) {
    return attempt.join();
  }

  default long drawsJitter() {
    return new Random().nextLong();
  }

  default long drawsJitterFromAnotherGenerator() {
    return new SplittableRandom().nextLong();
  }

  default long readsTheClock() {
    return System.nanoTime();
  }

  default long trustsTheWallClock(Scheduler scheduler) {
    return scheduler.millis();
  }

  default boolean pollsAFile(Path file) {
    return Files.exists(file);
  }

  default CompletableFuture<?> usesTheJdksTimer(CompletableFuture<?> attempt) {
    return attempt.orTimeout(1, TimeUnit.SECONDS);
  }
}
