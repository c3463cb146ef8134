// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Records the requests that this member serves. Thread-safe. */
public interface AuditLog {
  /** Discards every record. */
  AuditLog DISABLED = (record, executor) -> CompletableFuture.completedFuture(null);

  /**
   * Appends a record. The future completes once the record would survive a crash of this process,
   * and fails with {@code TRAIL_FAILED} if it cannot be written.
   *
   * @param executor may be used to defer the write, so that tasks already queued on it can add
   *     their records to the same write
   */
  CompletableFuture<Void> append(AuditRecord record, Executor executor);
}
