// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.errorprone.annotations.FormatMethod;

/// Says that a range does not fit the keys of its table. It never quotes a key.
///
/// [Table] reports any other exception from encoding a range as `CODEC_FAILED`. It lets this one
/// pass, because the mistake is in the choice of the range, and not in the codec.
final class InvalidRangeException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  @FormatMethod
  InvalidRangeException(String format, Object... arguments) {
    super(format.formatted(arguments));
  }
}
