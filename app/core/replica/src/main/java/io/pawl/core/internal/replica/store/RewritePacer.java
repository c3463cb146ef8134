// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

/// Lets the caller of a rewrite decide how it waits. Both methods may throw to end it.
public interface RewritePacer {
  /// Runs before each batch of rows, while commits can proceed.
  void beforeBatch();

  /// Pauses for a moment, while the old generation still has readers.
  void awaitReaders();
}
