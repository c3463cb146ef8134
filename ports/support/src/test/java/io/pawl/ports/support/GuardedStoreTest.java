// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

final class GuardedStoreTest {
  private static final int CALLERS = 4;
  private static final List<Bytes> KEYS = List.of(Bytes.utf8("a"), Bytes.utf8("b"));

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final GuardedStore store = new GuardedStore(new Engine());
  private final Phaser started = new Phaser(CALLERS + 1);

  @Test
  void calls_reach_the_engine_until_it_is_closed() {
    List<Bytes> scanned = new ArrayList<>();
    List<Bytes> inRange = new ArrayList<>();
    List<Runnable> operations =
        List.of(
            () -> assertThat(store.get(KEYS.get(0))).isPresent(),
            () -> store.scan(Bytes.EMPTY, (key, row) -> scanned.add(key)),
            () -> store.scanRange(Bytes.EMPTY, KEYS.get(1), (key, row) -> inRange.add(key)),
            () -> store.commit(Map.of()),
            store::sync,
            () -> store.verifyFiles(bytes -> {}));

    operations.forEach(Runnable::run);
    store.close();
    store.close();

    assertThat(operations)
        .allSatisfy(it -> assertThatThrownBy(it::run).hasMessageStartingWith("STORE_CLOSED"));
    assertThat(scanned).isEqualTo(KEYS);
    assertThat(inRange).containsExactly(KEYS.get(0));
    assertThat(calls).containsExactly("commit", "sync", "verifyFiles", "close");
  }

  @Test
  void closing_aborts_a_scan_and_waits_for_it() throws InterruptedException {
    Thread closer = new Thread(store::close);
    BiPredicate<Bytes, Bytes> visitor =
        (key, row) -> {
          closer.start();
          while (closer.isAlive() && closer.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
          }
          return calls.add("visit");
        };

    assertThatThrownBy(() -> store.scan(Bytes.EMPTY, visitor))
        .hasMessageStartingWith("STORE_CLOSED");

    closer.join();
    assertThat(calls).containsExactly("visit", "close");
  }

  /// A visitor may wait for a lock that another caller holds, while closing waits for the scan.
  @RepeatedTest(value = 30, failureThreshold = 1)
  void a_call_that_races_with_closing_does_not_wait_for_a_scan() {
    List<CompletableFuture<Void>> callers =
        Stream.generate(() -> inNewThread(this::callUntilClosed)).limit(CALLERS).toList();
    started.arriveAndAwaitAdvance();

    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          inNewThread(store::close);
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
      store.get(Bytes.EMPTY);
    }
  }

  private static CompletableFuture<Void> inNewThread(Runnable task) {
    return CompletableFuture.runAsync(task, it -> new Thread(it).start());
  }

  /// Has two rows, and records the calls that return nothing.
  private final class Engine implements WriterRegistryStore {
    @Override
    public Optional<Bytes> get(Bytes key) {
      return Optional.of(key).filter(KEYS::contains);
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      var _ = KEYS.stream().allMatch(key -> visitor.test(key, key));
    }

    @Override
    public void commit(Map<Bytes, Optional<Bytes>> changes) {
      calls.add("commit");
    }

    @Override
    public void sync() {
      calls.add("sync");
    }

    @Override
    public void verifyFiles(IntConsumer pace) {
      calls.add("verifyFiles");
    }

    @Override
    public void close() {
      calls.add("close");
    }
  }
}
