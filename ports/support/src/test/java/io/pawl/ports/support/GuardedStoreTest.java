// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;

final class GuardedStoreTest {
  private static final int CALLERS = 4;

  private final GuardedStore store = new GuardedStore(new OneRow());
  private final Phaser started = new Phaser(CALLERS + 1);

  /** A visitor may wait for a lock that another caller holds, while closing waits for the scan. */
  @RepeatedTest(value = 30, failureThreshold = 1)
  void a_call_that_races_with_closing_does_not_wait_for_a_scan() {
    List<CompletableFuture<Void>> callers =
        Stream.generate(() -> inNewThread(this::callUntilClosed)).limit(CALLERS).toList();
    started.arriveAndAwaitAdvance();

    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          var unused = inNewThread(store::close);
          for (CompletableFuture<Void> caller : callers) {
            assertThat(caller)
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableThat()
                .withMessageContaining("STORE_CLOSED");
          }
          return false;
        });
  }

  private void callUntilClosed() {
    started.arrive();
    while (true) {
      store.sync();
    }
  }

  private static CompletableFuture<Void> inNewThread(Runnable task) {
    return CompletableFuture.runAsync(task, it -> new Thread(it).start());
  }

  private record OneRow() implements WriterRegistryStore {
    @Override
    public Optional<Bytes> get(Bytes key) {
      return Optional.of(key).filter(Bytes::isEmpty);
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      var unused = visitor.test(Bytes.EMPTY, Bytes.EMPTY);
    }

    @Override
    public void commit(Map<Bytes, Optional<Bytes>> changes) {}

    @Override
    public void sync() {}

    @Override
    public void close() {}
  }
}
