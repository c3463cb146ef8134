// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;

/// Forwards every call to another store.
abstract class ForwardingStore implements WriterRegistryStore {
  private final WriterRegistryStore delegate;

  ForwardingStore(WriterRegistryStore delegate) {
    this.delegate = delegate;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return delegate.get(key);
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    delegate.scan(from, visitor);
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    delegate.commit(changes);
  }

  @Override
  public void sync() {
    delegate.sync();
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    delegate.verifyFiles(pace);
  }

  @Override
  public void close() {
    delegate.close();
  }
}
