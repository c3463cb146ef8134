// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.repair;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.base.Suppliers;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.InterceptedStore;
import io.pawl.ports.support.SectorReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// Rereads a store's files when its engine reports `STORE_UNAVAILABLE`, and reports
/// `STORE_CORRUPTED` instead if one has a bad sector. That spares every engine from telling a
/// damaged file from a passing I/O error.
final class DiagnosingEngine implements Engine {
  /// Lets operations that fail together share one pass over the files.
  private static final Duration DIAGNOSIS_TTL = Duration.ofSeconds(1);

  private final Engine engine;

  DiagnosingEngine(Engine engine) {
    this.engine = engine;
  }

  @Override
  public String name() {
    return engine.name();
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    Supplier<Optional<Path>> damagedFile =
        Suppliers.memoizeWithExpiration(
            () -> SectorReader.findBadSector(directory), DIAGNOSIS_TTL.toMillis(), MILLISECONDS);
    return new InterceptedStore(diagnose(() -> engine.open(directory), damagedFile)) {
      @Override
      protected <T> T intercept(Supplier<T> operation) {
        return diagnose(operation, damagedFile);
      }

      @Override
      public void close() {
        intercept(super::close);
      }
    };
  }

  /// Runs an operation, and attributes its I/O error to the damaged file, if there is one.
  private static <T> T diagnose(Supplier<T> operation, Supplier<Optional<Path>> damagedFile) {
    try {
      return operation.get();
    } catch (Fault fault) {
      if (fault.sentinel() != StoreError.STORE_UNAVAILABLE) {
        throw fault;
      }
      throw damagedFile
          .get()
          .map(file -> StoreError.STORE_CORRUPTED.fault(fault, "%s has a bad sector.", file))
          .orElse(fault);
    }
  }
}
