// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica.store;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Observes the failures of a store, whichever caller runs into them. Watching the store rather than
 * the outcome of requests means that no input from a client can pass for corruption.
 */
public final class MonitoredStore implements WriterRegistryStore {
  /**
   * How long an I/O error keeps the member unready. The error has to expire, because an unready
   * member gets no traffic that could show that the disk has recovered.
   */
  private static final Duration IO_ERROR_TTL = Duration.ofSeconds(10);

  private final WriterRegistryStore store;
  private final Consumer<Fault> onCorruption;
  private final LongSupplier nanoClock;
  private volatile long failingUntil;

  /**
   * @param onCorruption called on the thread that found the corruption. It must not block
   */
  public MonitoredStore(
      WriterRegistryStore store, Consumer<Fault> onCorruption, LongSupplier nanoClock) {
    this.store = store;
    this.onCorruption = onCorruption;
    this.nanoClock = nanoClock;
    this.failingUntil = nanoClock.getAsLong();
  }

  /** Describes a recent I/O error. It does not imply corruption: the files may be intact. */
  public Optional<String> problem() {
    return failingUntil - nanoClock.getAsLong() > 0
        ? Optional.of(StoreError.STORE_UNAVAILABLE.description())
        : Optional.empty();
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    try {
      return store.get(key);
    } catch (Fault fault) {
      throw observe(fault);
    }
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    monitor(() -> store.scan(from, visitor));
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    monitor(() -> store.commit(changes));
  }

  @Override
  public void sync() {
    monitor(store::sync);
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    monitor(() -> store.verifyFiles(pace));
  }

  @Override
  public void close() {
    store.close();
  }

  private void monitor(Runnable operation) {
    try {
      operation.run();
    } catch (Fault fault) {
      throw observe(fault);
    }
  }

  private Fault observe(Fault fault) {
    if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
      onCorruption.accept(fault);
    } else if (fault.sentinel() == StoreError.STORE_UNAVAILABLE) {
      failingUntil = nanoClock.getAsLong() + IO_ERROR_TTL.toNanos();
    }
    return fault;
  }
}
