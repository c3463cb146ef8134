// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A [LocalStore]'s sizes, its clock, and the way to tell its owner of a failure.
///
/// @param onFailure told if the store is corrupt, or must be opened again. It must not block
public record StoreSettings(StoreSizes sizes, Consumer<Fault> onFailure, LongSupplier nanoClock) {
  /// For the store of a stopped member. Only the caller sees a failure, and the clock stands still,
  /// so nothing times out.
  public static final StoreSettings OFFLINE =
      new StoreSettings(
          StoreSizes.of(/* heapBytes= */ 32 << 20, /* diskBytes= */ Long.MAX_VALUE),
          /* onFailure= */ _ -> {},
          /* nanoClock= */ () -> 0);

  /// Tells the owner if a fault means that the store has failed. The store reports this itself. If
  /// the owner inferred it from failed requests, a client's input could pass for a failure of the
  /// store.
  void report(Fault fault) {
    if (fault.sentinel().isAnyOf(StoreError.STORE_UNAVAILABLE, StoreError.STORE_CORRUPTED)) {
      onFailure.accept(fault);
    }
  }
}
