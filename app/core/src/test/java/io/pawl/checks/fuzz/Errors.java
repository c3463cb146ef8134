// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import com.google.common.base.Preconditions;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Decoded;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells a deliberate rejection of an input from an exception that happened to be caught.
public final class Errors {
  /// Their preconditions guard against bugs, so no input may violate them.
  private static final Pattern INTERNAL = Pattern.compile("io\\.pawl\\.domain\\.(wire|seal)\\..*");

  private Errors() {}

  /// Returns the result of a decoder, or empty if it rejects its input with a named error.
  public static <T> Optional<T> unlessRejected(Supplier<T> decoder) {
    try {
      return Optional.of(decoder.get());
    } catch (Fault fault) {
      assertNamed(fault);
      return Optional.empty();
    }
  }

  public static <T> Optional<T> unlessRejected(Decoded<T> decoded) {
    return unlessRejected(decoded::orElseThrow);
  }

  public static void assertNamed(Fault fault) {
    if (fault.sentinel() == CoreError.INTERNAL_ERROR) {
      throw new AssertionError("The input triggers a bug.", fault);
    }
    // Few of the JDK's messages end with a period.
    if (!fault.detail().endsWith(".")) {
      throw new AssertionError("The detail is not a sentence.", fault);
    }
    if (fault.getCause() instanceof IllegalArgumentException cause && !isValidation(cause)) {
      throw new AssertionError("The error does not come from input validation.", fault);
    }
  }

  private static boolean isValidation(IllegalArgumentException exception) {
    String thrower =
        Stream.of(exception.getStackTrace())
            .map(StackTraceElement::getClassName)
            .dropWhile(Preconditions.class.getName()::equals)
            .findFirst()
            .orElseThrow();
    return thrower.startsWith("io.pawl.") && !INTERNAL.matcher(thrower).matches();
  }
}
