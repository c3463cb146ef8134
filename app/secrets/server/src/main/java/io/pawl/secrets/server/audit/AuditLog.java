// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit;

import io.pawl.domain.fault.Fault;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Records the requests that this member serves. Thread-safe. */
public interface AuditLog {
  /** Discards every record. */
  AuditLog DISABLED = record -> CompletableFuture.completedFuture(null);

  /**
   * Appends a record. The future completes once the record would survive a crash of this process,
   * and fails with {@code AUDIT_FAILED} if it cannot be written in time. Does not block.
   */
  CompletableFuture<Void> append(AuditRecord record);

  /**
   * Like {@link #append}, but the write may wait for the tasks that are queued on the caller's
   * executor, so that their records can share it. The record is charged to the principal.
   */
  default CompletableFuture<Void> appendBatched(
      AuditRecord record, Principal principal, Executor executor) {
    return append(record);
  }

  /**
   * Like {@link #append}, for a request that was rejected before it could read or change anything.
   * Anyone can send these, so the log may count the record in a later summary instead.
   */
  default CompletableFuture<Void> appendRejection(AuditRecord record, Principal principal) {
    return append(record);
  }

  /**
   * Returns {@code AUDIT_THROTTLED} if more records of this principal could displace recent ones.
   * The caller then refuses the request, because an authorized one always gets its record.
   */
  default Optional<Fault> throttle(Principal principal) {
    return Optional.empty();
  }

  /** Why the last write failed. Becomes empty by itself once the log can be written again. */
  default Optional<Fault> problem() {
    return Optional.empty();
  }
}
