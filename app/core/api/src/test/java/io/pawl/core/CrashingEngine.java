// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.node.directory.Engines;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.InterceptedStore;
import io.pawl.ports.testkit.LossyStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// MVStore, until a set number of commits and syncs have passed. From then on, every operation
/// fails, and closing a store loses the commits that were not synced. That is how a crash leaves
/// it.
final class CrashingEngine implements Engine {
  private final Engine engine = Engines.named("mvstore");
  private final AtomicInteger writesLeft = new AtomicInteger(Integer.MAX_VALUE);

  void crashAfter(int writes) {
    writesLeft.set(writes);
  }

  /// Prevents a crash that has yet to happen, and returns whether one has.
  boolean disarm() {
    return writesLeft.updateAndGet(left -> left < 0 ? left : Integer.MAX_VALUE) < 0;
  }

  private boolean hasCrashed() {
    return writesLeft.get() < 0;
  }

  @Override
  public String name() {
    return engine.name();
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    LossyStore store = new LossyStore(engine.open(directory));
    return new InterceptedStore(store) {
      private boolean isClosed;

      @Override
      protected <T> T intercept(Supplier<T> operation) {
        if (hasCrashed()) {
          throw StoreError.STORE_UNAVAILABLE.fault("The process has crashed.");
        }
        return operation.get();
      }

      @Override
      public synchronized void commit(Map<Bytes, Optional<Bytes>> changes) {
        writesLeft.decrementAndGet();
        super.commit(changes);
      }

      @Override
      public synchronized void sync() {
        writesLeft.decrementAndGet();
        super.sync();
      }

      @Override
      public synchronized void close() {
        if (hasCrashed() && !isClosed) {
          store.lose(Integer.MAX_VALUE);
        }
        isClosed = true;
        super.close();
      }
    };
  }
}
