// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.fault.Fault;

/** Erases old keys from one member's files, other than its log and its snapshots. Methods block. */
public interface StoreEraser {
  /** For a store that is never rewritten. */
  StoreEraser NONE =
      new StoreEraser() {
        @Override
        public void check() {}

        @Override
        public void erase() {}
      };

  /**
   * Checks that the member has room to re-encrypt its rows, and could then erase its files.
   *
   * @throws Fault that says what is missing
   */
  void check();

  /**
   * Returns once those files hold no earlier key ring than the current one.
   *
   * @throws Fault if that is impossible
   */
  void erase();
}
