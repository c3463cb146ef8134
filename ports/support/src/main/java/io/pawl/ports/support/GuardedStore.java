// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/// A decorator that makes a store safe to close while other threads are using it, which could
/// otherwise crash the process in an engine's native code. [#close] aborts running scans and waits
/// for calls in progress. Later calls throw `STORE_CLOSED`.
@Api(Audience.ADAPTERS)
public final class GuardedStore extends InterceptedStore {
  /// Every operation holds the read lock, even a commit. Only [#close] takes the write lock.
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private volatile boolean closed;

  public GuardedStore(WriterRegistryStore delegate) {
    super(delegate);
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    super.scan(
        from,
        (key, row) -> {
          requireOpen();
          return visitor.test(key, row);
        });
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    lock.writeLock().lock();
    try {
      super.close();
    } finally {
      lock.writeLock().unlock();
    }
  }

  @Override
  protected <T> T intercept(Supplier<T> operation) {
    requireOpen();
    // The lock is unavailable only while the store closes. Waiting for it could deadlock: close()
    // waits for running scans, and a scan may be waiting for this caller.
    if (!lock.readLock().tryLock()) {
      throw closedFault();
    }
    try {
      requireOpen();
      return operation.get();
    } finally {
      lock.readLock().unlock();
    }
  }

  private void requireOpen() {
    if (closed) {
      throw closedFault();
    }
  }

  private static Fault closedFault() {
    return StoreError.STORE_CLOSED.fault("The node is stopping.");
  }
}
