// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// What the application's own process does to a standalone node.
@Execution(ExecutionMode.CONCURRENT)
final class HostDisturbanceTest {
  private final Path home;
  private final NodeBuilder builder;

  HostDisturbanceTest(@TempDir Path home) {
    this.home = home;
    this.builder =
        Node.builder()
            .data(home.resolve("data"))
            .store("mvstore")
            .kek(KekSource.generate(home.resolve("kek")));
    builder.database(builder.create());
  }

  @Test
  void a_key_from_the_future_is_replaced_once_the_clock_has_been_corrected() {
    AtomicReference<Duration> error = new AtomicReference<>(Duration.ofDays(3650));
    builder.wallClock(() -> Instant.now().plus(error.get()));
    try (Node node = builder.start()) {
      Keys keys = node.database().keys();
      keys.rotate(DataKey.Purpose.RAFT);
      long future = keys.rotate(DataKey.Purpose.STORAGE);
      keys.scheduleRotation(Duration.ofDays(30));

      error.set(Duration.ZERO);

      Deadline.await(() -> keys.active(DataKey.Purpose.STORAGE) != future);
      node.awaitReady(Duration.ZERO);
      join(Ledger.put(node.database(), "key", "value"));
    }
  }

  @Test
  void a_backup_ignores_interrupts() {
    Path backup = home.resolve("backup");
    try (Node node = builder.start()) {
      Thread caller = Thread.currentThread();
      AtomicBoolean hasEnded = new AtomicBoolean();
      Thread interrupter = new Thread(() -> interruptUntil(hasEnded, caller));

      interrupter.start();
      try {
        node.backUp(backup);
      } finally {
        hasEnded.set(true);
        Uninterruptibles.joinUninterruptibly(interrupter);
        Thread.interrupted();
      }
    }

    assertThat(backup).isNotEmptyFile();
  }

  private static void interruptUntil(AtomicBoolean hasEnded, Thread victim) {
    while (!hasEnded.get()) {
      victim.interrupt();
      LockSupport.parkNanos(10_000);
    }
  }
}
