// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.service;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.features.kv.state.ValueChange.Condition;
import io.pawl.app.features.kv.state.ValueChange.Put;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;

/** A change of one value as a client requests it, before encryption. */
public sealed interface Edit {
  ValuePath path();

  /**
   * Stores a new version.
   *
   * @param type the media type that reads return
   */
  record Store(ValuePath path, Condition condition, String type, Bytes plaintext) implements Edit {
    public Store {
      checkArgument(type.equals(type.strip()), "A media type must not start or end with a space.");
      if (plaintext.length() > Put.MAX_LENGTH) {
        // Not its length: after a patch, that includes fields which the caller may not read.
        throw new Fault(
            Sentinel.VALUE_TOO_LARGE, "The value would exceed %s bytes.".formatted(Put.MAX_LENGTH));
      }
    }
  }

  /** Deletes the current version, which can be undone. */
  record Remove(ValuePath path, Condition condition) implements Edit {}
}
