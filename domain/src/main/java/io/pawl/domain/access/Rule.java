// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import io.pawl.domain.value.ValueName;

/**
 * Grants access to every value whose name starts with the prefix.
 *
 * @param right {@link Right#WRITE} implies read access
 */
public record Rule(Right right, String prefix) {

  /** The level of access. */
  public enum Right {
    READ,
    WRITE;

    @Override
    public String toString() {
      return Ascii.toLowerCase(name());
    }
  }

  public Rule {
    requireText(prefix);
  }

  /**
   * Validates a principal or a prefix.
   *
   * @throws IllegalArgumentException if it is too long, or not well-formed Unicode
   */
  static void requireText(String text) {
    checkArgument(
        Utf8.encodedLength(text) <= ValueName.LENGTH_MAX,
        "A principal or prefix must not exceed %s bytes.",
        ValueName.LENGTH_MAX);
  }

  boolean permits(Right wanted, String name) {
    return (right == Right.WRITE || wanted == Right.READ) && name.startsWith(prefix);
  }
}
