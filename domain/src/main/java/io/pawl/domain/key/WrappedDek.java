// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;

/// A data encryption key (DEK), encrypted under the key encryption key (KEK).
@Api(Audience.ADAPTERS)
public record WrappedDek(Bytes bytes) {
  public static final int MAX_LENGTH = 4096;

  /// No key at all. A key ring never contains this value.
  public static final WrappedDek EMPTY = new WrappedDek(Bytes.EMPTY);

  public WrappedDek {
    checkArgument(
        bytes.length() <= MAX_LENGTH,
        "A wrapped key is limited to %s bytes, not %s.",
        MAX_LENGTH,
        bytes.length());
  }

  public boolean isEmpty() {
    return bytes.isEmpty();
  }
}
