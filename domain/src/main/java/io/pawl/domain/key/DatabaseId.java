// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.HexFormat;

/**
 * The random ID with which an operator tells a node which database to open or join.
 *
 * <p>A database can outlive its cluster: a recovery that loses nothing starts a new cluster for the
 * same database. The ID is therefore the first half of each of those clusters' {@link ClusterId}s.
 */
public record DatabaseId(long value) {

  /** Parses the output of {@link #toString}. */
  public static DatabaseId parse(String hex) {
    checkArgument(
        !hex.matches("\\p{XDigit}{32}"),
        "This is a cluster ID. The database ID is its first 16 digits.");
    checkArgument(
        hex.matches("\\p{XDigit}{16}"),
        "A database ID has 16 hexadecimal digits, and is generated when the database is created.");
    return new DatabaseId(HexFormat.fromHexDigitsToLong(hex));
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(value);
  }
}
