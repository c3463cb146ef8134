// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.node.directory.Engines;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.InterceptedStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/// MVStore, with hooks that can fail or block its operations.
final class FaultyEngine implements Engine {
  private final Engine engine = Engines.named("mvstore");

  volatile Runnable beforeOpen = () -> {};
  volatile Runnable beforeCommit = () -> {};
  volatile Runnable beforeScrub = () -> {};

  /// Makes a node use this engine, with memtables so small that [#overflowMemtable] works.
  NodeBuilder installIn(NodeBuilder builder) {
    return builder.store(this).maxCacheSize(0);
  }

  /// Writes more than the memtables hold, so that the applier itself must commit to the engine.
  static CompletableFuture<Void> overflowMemtable(Database database) {
    return Ledger.put(database, "key", "x".repeat(Table.MAX_VALUE_BYTES));
  }

  @Override
  public String name() {
    return engine.name();
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    beforeOpen.run();
    return new InterceptedStore(engine.open(directory)) {
      @Override
      protected <T> T intercept(Supplier<T> operation) {
        return operation.get();
      }

      @Override
      public void commit(Map<Bytes, Optional<Bytes>> changes) {
        beforeCommit.run();
        super.commit(changes);
      }

      @Override
      public void verifyFiles(IntConsumer pace) {
        beforeScrub.run();
        super.verifyFiles(pace);
      }
    };
  }
}
