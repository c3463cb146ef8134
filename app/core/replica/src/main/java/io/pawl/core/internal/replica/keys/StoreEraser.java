// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.LogMaintenance;

/// Erases old keys from one member's files, other than its log and its snapshots. Methods block.
public interface StoreEraser {
  /// For a store that is never rewritten.
  StoreEraser NONE =
      new StoreEraser() {
        @Override
        public void check() {}

        @Override
        public void erase(LogMaintenance log) {}
      };

  /// Checks that the member could erase its files, if it had the disk space.
  ///
  /// @throws Fault that says what is missing
  void check();

  /// Returns once those files hold no earlier key ring than the current one.
  ///
  /// @param log whose next snapshot must still fit on the disk
  /// @throws Fault if that is impossible
  void erase(LogMaintenance log);
}
