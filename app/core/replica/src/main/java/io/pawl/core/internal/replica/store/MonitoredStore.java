// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.InterceptedStore;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Observes the failures of a store, whichever caller runs into them. Watching the store rather than
 * the outcome of requests means that no input from a client can pass for corruption.
 */
public final class MonitoredStore extends InterceptedStore {
  /**
   * How long an I/O error keeps the member unready. The error has to expire, because an unready
   * member gets no traffic that could show that the disk has recovered.
   */
  private static final Duration IO_ERROR_TTL = Duration.ofSeconds(10);

  private final Consumer<Fault> onCorruption;
  private final LongSupplier nanoClock;
  private volatile long failingUntil;

  /**
   * @param onCorruption called on the thread that found the corruption. It must not block
   */
  public MonitoredStore(
      WriterRegistryStore store, Consumer<Fault> onCorruption, LongSupplier nanoClock) {
    super(store);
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

  /** Runs an operation of the underlying store that the port does not have. */
  void observe(Runnable operation) {
    intercept(operation);
  }

  @Override
  protected <T> T intercept(Supplier<T> operation) {
    try {
      return operation.get();
    } catch (Fault fault) {
      if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
        onCorruption.accept(fault);
      } else if (fault.sentinel() == StoreError.STORE_UNAVAILABLE) {
        failingUntil = nanoClock.getAsLong() + IO_ERROR_TTL.toNanos();
      }
      throw fault;
    }
  }
}
