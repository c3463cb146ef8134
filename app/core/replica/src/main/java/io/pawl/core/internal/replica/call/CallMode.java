// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Run;

/// The ways to run an application's function.
public enum CallMode {
  /// May write. Its outcome is based on a state with every acknowledged write.
  TRANSACT,

  /// Reads a state with every acknowledged write.
  READ,

  /// Reads whichever state its member has.
  READ_STALE;

  Run.Access access() {
    return this == TRANSACT ? Run.Access.READ_WRITE : Run.Access.READ_ONLY;
  }
}
