// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import java.util.Arrays;
import java.util.PrimitiveIterator;
import org.jspecify.annotations.Nullable;

/// Shows an application's object on one line, and in a limited length. Generated strings can have
/// any character, so those that are invisible or would break the line are escaped as in Java.
final class Excerpt {
  private Excerpt() {}

  /// @param maxLength beyond this, the rest is replaced with three dots
  static String of(@Nullable Object value, int maxLength) {
    String full =
        value instanceof byte[] bytes
            ? Arrays.toString(Arrays.copyOf(bytes, Math.min(bytes.length, maxLength)))
            : String.valueOf(value);
    StringBuilder shown = new StringBuilder();
    for (PrimitiveIterator.OfInt rest = full.codePoints().iterator(); rest.hasNext(); ) {
      String next = escape(rest.nextInt());
      if (shown.length() + next.length() > maxLength) {
        return shown + "...";
      }
      shown.append(next);
    }
    return shown.isEmpty() ? "\"\"" : shown.toString();
  }

  private static String escape(int codePoint) {
    return switch (codePoint) {
      case '\\' -> "\\\\";
      case '\n' -> "\\n";
      case '\t' -> "\\t";
      default -> isVisible(codePoint) ? Character.toString(codePoint) : inHex(codePoint);
    };
  }

  private static boolean isVisible(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE,
          Character.SURROGATE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }

  private static String inHex(int codePoint) {
    StringBuilder escapes = new StringBuilder();
    for (char unit : Character.toChars(codePoint)) {
      escapes.append("\\u%04x".formatted((int) unit));
    }
    return escapes.toString();
  }
}
