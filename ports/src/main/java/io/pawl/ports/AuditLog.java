// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.domain.fault.Fault;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Records the requests that this member serves. Thread-safe. */
public interface AuditLog {
  /** Discards every record. */
  AuditLog DISABLED = (record, executor) -> CompletableFuture.completedFuture(null);

  /**
   * Appends a record. The future completes once the record would survive a crash of this process,
   * and fails with {@code AUDIT_FAILED} if it cannot be written.
   *
   * @param executor may be used to defer the write, so that tasks already queued on it can add
   *     their records to the same write
   */
  CompletableFuture<Void> append(AuditRecord record, Executor executor);

  /**
   * Like {@link #append}, for a request that was rejected before it could read or change anything.
   * Anyone can send these, so the log may count the record in a later summary instead.
   */
  default CompletableFuture<Void> appendRejection(AuditRecord record, Executor executor) {
    return append(record, executor);
  }

  /** Why the last write failed. Becomes empty by itself once the log can be written again. */
  default Optional<Fault> problem() {
    return Optional.empty();
  }
}
