// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.KvError;

/** The result of a conditional write. A write that fails for any other reason throws. */
public sealed interface WriteResult {

  /**
   * Returns this result if the write took effect.
   *
   * @throws Fault {@code VERSION_MISMATCH} if it is a conflict
   */
  @CanIgnoreReturnValue
  Written orThrow();

  /**
   * The write took effect.
   *
   * @param revision the revision at which it did; use it in the condition of the next write
   * @param version the value's version, or 0 for a transaction
   */
  record Written(long revision, long version) implements WriteResult {
    @Override
    public Written orThrow() {
      return this;
    }
  }

  /** A condition did not hold, so nothing changed. The detail is a human-readable message. */
  record Conflict(String detail) implements WriteResult {
    @Override
    public Written orThrow() {
      throw KvError.VERSION_MISMATCH.fault(detail);
    }
  }
}
