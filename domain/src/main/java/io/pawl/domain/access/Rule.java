// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import io.pawl.domain.value.ValueName;

/**
 * Grants access to every value whose name starts with the prefix.
 *
 * @param level {@link Level#WRITE} implies read access
 */
public record Rule(Level level, String prefix) {

  /** The level of access. */
  public enum Level {
    READ,
    WRITE;

    @Override
    public String toString() {
      return Ascii.toLowerCase(name());
    }
  }

  public Rule {
    checkLength(prefix);
  }

  /**
   * Validates a principal or a prefix.
   *
   * @throws IllegalArgumentException if it is too long, or not well-formed Unicode
   */
  static void checkLength(String value) {
    checkArgument(
        Utf8.encodedLength(value) <= ValueName.MAX_LENGTH,
        "A principal or prefix must not exceed %s bytes.",
        ValueName.MAX_LENGTH);
  }

  boolean permits(Level requested, String name) {
    return (level == Level.WRITE || requested == Level.READ) && name.startsWith(prefix);
  }
}
