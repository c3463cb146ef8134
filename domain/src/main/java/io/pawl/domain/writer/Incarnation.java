// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.writer;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.HexFormat;

/**
 * Distinguishes a retry from a clone. A process generates a random incarnation for each
 * registration and reuses it in retries. A cloned machine requests the same epoch with a different
 * incarnation. Under keys outside the key ring, a process uses the incarnation of its {@code
 * SharedCounter} instead.
 */
public sealed interface Incarnation {

  /** Sixteen bytes, big-endian in two halves. */
  record Present(long high, long low) implements Incarnation {
    /**
     * Parses the output of {@link #toString}.
     *
     * @throws IllegalArgumentException if the input is not 32 hex digits
     */
    public static Present parse(String hex) {
      checkArgument(hex.matches("\\p{XDigit}{32}"), "An incarnation must be 32 hex digits.");
      return new Present(
          HexFormat.fromHexDigitsToLong(hex, 0, 16), HexFormat.fromHexDigitsToLong(hex, 16, 32));
    }

    @Override
    public String toString() {
      return "%016x%016x".formatted(high, low);
    }
  }

  /**
   * Marks a registration in version 1 of the entry format, which cannot tell a clone from a retry.
   * It exists only for the golden vectors: the API requires an incarnation, and {@code Receipts}
   * issues no nonces without one.
   */
  record Absent() implements Incarnation {
    @Override
    public String toString() {
      return "absent";
    }
  }

  Incarnation ABSENT = new Absent();
}
