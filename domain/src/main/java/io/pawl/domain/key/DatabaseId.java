// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import java.util.HexFormat;

/// The random ID with which an operator tells a node which database to open or join.
///
/// A database can outlive its cluster: a recovery that loses nothing starts a new cluster for the
/// same database. The ID is therefore the first half of each of those clusters' [ClusterId]s.
public record DatabaseId(long value) {

  /// Parses the output of [#toString].
  public static DatabaseId parse(String hex) {
    checkArgument(
        !hex.matches("\\p{XDigit}{32}"),
        "This is a cluster ID. The database ID is its first 16 digits.");
    checkArgument(
        hex.matches("\\p{XDigit}{16}"),
        "A database ID has 16 hexadecimal digits, and is generated when the database is created.");
    return new DatabaseId(HexFormat.fromHexDigitsToLong(hex));
  }

  /// Returns an ID for a database that is restored, or recovered by force, from this one. Its upper
  /// 32 bits are `random`, and its lower 32 are a hash of this ID and `random`. This database's
  /// members can therefore recognize their successor by its ID alone.
  public DatabaseId successor(int random) {
    long hash = Hashing.sha256().newHasher().putLong(value).putInt(random).hash().asLong();
    return new DatabaseId((long) random << Integer.SIZE | hash >>> Integer.SIZE);
  }

  /// Returns whether this is a direct [#successor] of another database.
  public boolean succeeds(DatabaseId other) {
    int random = (int) (value >>> Integer.SIZE);
    return equals(other.successor(random));
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(value);
  }
}
