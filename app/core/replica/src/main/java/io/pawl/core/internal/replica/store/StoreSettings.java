// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// How a store is used.
///
/// @param onFailure told if the store is corrupt, or must be opened again. It must not block
public record StoreSettings(StoreSizes sizes, Consumer<Fault> onFailure, LongSupplier nanoClock) {
  /// For the store of a stopped member. Only the caller sees a failure.
  public static final StoreSettings OFFLINE =
      new StoreSettings(StoreSizes.of(32 << 20, Long.MAX_VALUE), _ -> {}, () -> 0);

  /// Tells the owner if a fault means that the store has failed. Watching the store rather than the
  /// outcome of requests means that no input from a client can pass for such a failure.
  void report(Fault fault) {
    if (fault.sentinel().isAnyOf(StoreError.STORE_UNAVAILABLE, StoreError.STORE_CORRUPTED)) {
      onFailure.accept(fault);
    }
  }
}
