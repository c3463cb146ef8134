// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The deadline for everything that a test waits for. It only detects a hang, so it is far longer
/// than any wait takes on a slow and busy machine. On expiry, the test fails with a [HangReport].
public final class Deadline {
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// For APIs that take a timeout as an `int`, such as sockets.
  public static final int TIMEOUT_MILLIS = (int) TIMEOUT.toMillis();

  private static final long MIN_POLL_MILLIS = 5;
  private static final long MAX_POLL_MILLIS = 40;

  private Deadline() {}

  /// Waits until a condition holds.
  public static void await(BooleanSupplier condition) {
    await(() -> "the condition holds", condition);
  }

  /// Waits until a condition holds.
  ///
  /// @param description completes "waiting until", and is evaluated only on expiry
  public static void await(Supplier<String> description, BooleanSupplier condition) {
    long start = System.nanoTime();
    long pause = MIN_POLL_MILLIS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        throw expired(description.get());
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        throw interrupted(e);
      }
      // Polling competes for the CPU with whatever the test is waiting for.
      pause = Math.min(pause + 1, MAX_POLL_MILLIS);
    }
  }

  /// Like [CompletableFuture#join].
  public static <T> T join(CompletableFuture<T> future) {
    try {
      return future.get(TIMEOUT.toNanos(), NANOSECONDS);
    } catch (ExecutionException e) {
      return future.join(); // Throws the failure in the form that join does.
    } catch (TimeoutException e) {
      throw expired("a future completes");
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /// Like [BlockingQueue#take].
  ///
  /// @param element what the queue holds, for the message on expiry
  public static <T> T take(BlockingQueue<T> queue, String element) throws InterruptedException {
    T next = queue.poll(TIMEOUT.toNanos(), NANOSECONDS);
    if (next == null) {
      throw expired("the next %s arrives".formatted(element));
    }
    return next;
  }

  /// Returns the failure of a test that has waited for [#TIMEOUT] by other means.
  public static AssertionError expired(String description) {
    return HangReport.create(
        "Timed out after %s seconds waiting until %s".formatted(TIMEOUT.toSeconds(), description));
  }

  private static AssertionError interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new AssertionError("Interrupted while waiting.", e);
  }
}
