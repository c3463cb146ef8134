// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.Bytes;

/**
 * A data encryption key (DEK), encrypted under the key encryption key (KEK). Empty if a command
 * refers to a key only by its id.
 */
public record WrappedDek(Bytes bytes) {
  public static final int LENGTH_MAX = 4096;
  public static final WrappedDek NONE = new WrappedDek(Bytes.EMPTY);

  public WrappedDek {
    checkArgument(
        bytes.length() <= LENGTH_MAX,
        "A wrapped key is limited to %s bytes, not %s.",
        LENGTH_MAX,
        bytes.length());
  }

  public boolean isNone() {
    return bytes.isEmpty();
  }
}
