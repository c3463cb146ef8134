// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Tells a corrupt store from one that is only unavailable.
final class RocksFaults {
  private RocksFaults() {}

  /// Throws `STORE_CORRUPTED` if the manifest has changed since the store was closed.
  static void requireUnchanged(ShutdownMarker marker) throws IOException {
    if (marker.verify() == ShutdownMarker.Verdict.CHANGED) {
      throw StoreError.STORE_CORRUPTED.fault(
          "The store in " + marker.directory() + " failed its integrity check.");
    }
  }

  /// Translates an exception. Only the status `Corruption` proves that the files are corrupted;
  /// after any other, they may be intact. `action` completes the sentence "RocksDB could not ...".
  static Fault fault(String action, RocksDBException e) {
    @Nullable Status status = e.getStatus();
    boolean corrupted = status != null && status.getCode() == Status.Code.Corruption;
    return new Fault(
        corrupted ? StoreError.STORE_CORRUPTED : StoreError.STORE_UNAVAILABLE,
        "RocksDB could not %s: %s.".formatted(action, e.getMessage()),
        e);
  }
}
