// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/// Base class for decorators of a store. It passes every operation but [#close] through
/// [#intercept(Supplier)], so that a subclass handles all of them in one place.
@Api(Audience.ADAPTERS)
public abstract class InterceptedStore implements WriterRegistryStore {
  private final WriterRegistryStore delegate;

  protected InterceptedStore(WriterRegistryStore delegate) {
    this.delegate = delegate;
  }

  /// Runs an operation of the underlying store, and returns its result.
  protected abstract <T> T intercept(Supplier<T> operation);

  /// Like [#intercept(Supplier)], for an operation without a result.
  protected final void intercept(Runnable operation) {
    intercept(() -> {
      operation.run();
      return true;
    });
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return intercept(() -> delegate.get(key));
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    intercept(() -> delegate.scan(from, visitor));
  }

  @Override
  public void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    intercept(() -> delegate.scanRange(from, to, visitor));
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    intercept(() -> delegate.commit(changes));
  }

  @Override
  public void sync() {
    intercept(delegate::sync);
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    intercept(() -> delegate.verifyFiles(pace));
  }

  /// Closes the underlying store, without interception.
  @Override
  public void close() {
    delegate.close();
  }
}
