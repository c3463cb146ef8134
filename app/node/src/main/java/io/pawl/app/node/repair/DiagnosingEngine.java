// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node.repair;

import com.google.common.base.Suppliers;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.SectorReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Rereads a store's files when its engine reports {@code STORE_UNAVAILABLE}, and reports {@code
 * STORE_CORRUPTED} instead if one has a bad sector. No engine needs to tell the two apart.
 */
public record DiagnosingEngine(Engine engine) implements Engine {
  /** Lets operations that fail together share one pass over the files. */
  private static final Duration DIAGNOSIS_TTL = Duration.ofSeconds(1);

  @Override
  public String name() {
    return engine.name();
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    Diagnosis diagnosis =
        new Diagnosis(
            Suppliers.memoizeWithExpiration(
                () -> SectorReader.findBadSector(directory), DIAGNOSIS_TTL));
    return new Store(diagnosis.call(() -> engine.open(directory)), diagnosis);
  }

  private record Diagnosis(Supplier<Optional<Path>> damagedFile) {
    <T> T call(Supplier<T> operation) {
      try {
        return operation.get();
      } catch (Fault fault) {
        throw explain(fault);
      }
    }

    void run(Runnable operation) {
      try {
        operation.run();
      } catch (Fault fault) {
        throw explain(fault);
      }
    }

    private Fault explain(Fault fault) {
      if (fault.sentinel() != StoreError.STORE_UNAVAILABLE) {
        return fault;
      }
      return damagedFile
          .get()
          .map(file -> StoreError.STORE_CORRUPTED.fault(fault, "%s has a bad sector.", file))
          .orElse(fault);
    }
  }

  private record Store(WriterRegistryStore store, Diagnosis diagnosis)
      implements WriterRegistryStore {
    @Override
    public Optional<Bytes> get(Bytes key) {
      return diagnosis.call(() -> store.get(key));
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      diagnosis.run(() -> store.scan(from, visitor));
    }

    @Override
    public void commit(Map<Bytes, Optional<Bytes>> changes) {
      diagnosis.run(() -> store.commit(changes));
    }

    @Override
    public void sync() {
      diagnosis.run(store::sync);
    }

    @Override
    public void verifyFiles(IntConsumer pace) {
      diagnosis.run(() -> store.verifyFiles(pace));
    }

    @Override
    public void close() {
      diagnosis.run(store::close);
    }
  }
}
