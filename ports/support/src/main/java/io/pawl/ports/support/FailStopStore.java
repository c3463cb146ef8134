// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// A decorator that makes a store fail-stop. Once a commit or a sync has failed, every call but
/// [#close] throws that failure, without reaching the engine.
///
/// Retrying would not be safe. When an `fsync` fails, Linux may discard the data that it could not
/// write, and the next `fsync` then succeeds without that data. Only opening the store again shows
/// which commits have survived.
public final class FailStopStore extends InterceptedStore {
  private volatile Optional<Fault> failure = Optional.empty();

  public FailStopStore(WriterRegistryStore delegate) {
    super(delegate);
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    write(() -> super.commit(changes));
  }

  @Override
  public void sync() {
    write(super::sync);
  }

  private void write(Runnable operation) {
    try {
      operation.run();
    } catch (Fault fault) {
      failure = Optional.of(fault);
      throw fault;
    }
  }

  @Override
  protected <T> T intercept(Supplier<T> operation) {
    Fault.throwIfPresent(failure);
    return operation.get();
  }
}
