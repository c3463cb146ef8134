// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.util.concurrent.atomic.LongAdder;

/// Counts the signs that someone has cloned a node or tampered with its data. The counts belong to
/// the node, so they continue when a repair replaces its replica. Thread-safe.
public final class KeyCounts {
  private final LongAdder refusedRegistrations = new LongAdder();
  private final LongAdder failedAuthentications = new LongAdder();

  void countRefusedRegistration() {
    refusedRegistrations.increment();
  }

  void countFailedAuthentication() {
    failedAuthentications.increment();
  }

  /// Counts a fault if its cause is data that failed authentication.
  ///
  /// `STORE_CORRUPTED` alone does not show that, because an engine may report it after any crash. A
  /// page that is not authentic has `INTEGRITY` as the cause of that fault.
  public void countIfNotAuthentic(Fault fault) {
    if (Throwables.getCausalChain(fault).stream().anyMatch(KeyCounts::isFailedAuthentication)) {
      countFailedAuthentication();
    }
  }

  private static boolean isFailedAuthentication(Throwable cause) {
    return cause instanceof Fault fault
        && fault
            .sentinel()
            .isAnyOf(CoreError.INTEGRITY, LogError.LOG_ENTRY_ALTERED, LogError.SNAPSHOT_MALFORMED);
  }

  public long refusedRegistrations() {
    return refusedRegistrations.sum();
  }

  public long failedAuthentications() {
    return failedAuthentications.sum();
  }
}
