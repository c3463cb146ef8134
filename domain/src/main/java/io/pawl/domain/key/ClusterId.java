// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.HexFormat;

/**
 * A random 128-bit cluster id. Keys and snapshots are bound to it, so that those of one cluster are
 * rejected by another.
 */
public record ClusterId(long high, long low) {
  private static final int HALF = 16;

  /** Parses the output of {@link #toString}. */
  public static ClusterId parse(String hex) {
    checkArgument(hex.matches("\\p{XDigit}{32}"), "Invalid cluster id '%s'.", hex);
    return new ClusterId(
        HexFormat.fromHexDigitsToLong(hex, 0, HALF),
        HexFormat.fromHexDigitsToLong(hex, HALF, 2 * HALF));
  }

  @Override
  public String toString() {
    return "%016x%016x".formatted(high, low);
  }
}
