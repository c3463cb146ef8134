// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.errorprone.annotations.FormatMethod;

/// Says that a range does not fit the keys of its table. That is a mistake in the choice of the
/// range, which must not be reported as a failure of the codec. It never quotes a key.
final class InvalidRangeException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  @FormatMethod
  InvalidRangeException(String format, Object... arguments) {
    super(format.formatted(arguments));
  }
}
