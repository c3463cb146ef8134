// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Run;

/// The ways to run an application's function.
public enum CallMode {
  /// May write. Its outcome is that of a state with every acknowledged write.
  TRANSACT(Run.Access.READ_WRITE),

  /// Reads a state with every acknowledged write.
  READ(Run.Access.READ_ONLY),

  /// Reads whichever state its member has.
  READ_STALE(Run.Access.READ_ONLY);

  final Run.Access access;

  CallMode(Run.Access access) {
    this.access = access;
  }
}
