// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.HexFormat;

/// A 128-bit cluster id. Keys and snapshots are bound to it, so that those of one cluster are
/// rejected by another. Its first half is the [DatabaseId].
///
/// The second half includes a hash of the name of the node that started the cluster.
/// [#isInitializedBy] can therefore check a node's claim to be the first member from the id alone.
///
/// ```
///                 high                           low
/// initializedBy   random 64                      hash 64 of (high, node)
/// recoveredBy     the same database              random 32 | hash 32 of (high, random, node)
/// succeededBy     a successor of the database    as in recoveredBy
/// ```
public record ClusterId(long high, long low) {
  private static final int HEX_DIGITS_PER_HALF = 16;

  /// Returns the id of the first cluster of a new database, which this node initializes.
  public static ClusterId initializedBy(String node, long random) {
    long hash = Hashing.sha256().newHasher().putLong(random).putString(node, UTF_8).hash().asLong();
    return new ClusterId(random, hash);
  }

  /// Returns the id of the cluster that continues this one's database after a recovery on a node.
  public ClusterId recoveredBy(String node, int random) {
    Hasher hasher = Hashing.sha256().newHasher().putLong(high).putLong(random);
    long hash = hasher.putString(node, UTF_8).hash().asLong();
    return new ClusterId(high, (long) random << Integer.SIZE | hash >>> Integer.SIZE);
  }

  /// Returns the id of a cluster that a node restores or recovers from this one, with a possible
  /// loss of writes. Its database is a [successor][DatabaseId#successor] of this one's.
  ///
  /// @param random supplies 32 bits for each half of the id
  public ClusterId succeededBy(String node, long random) {
    DatabaseId successor = database().successor(upperBits(random));
    return new ClusterId(successor.value(), low).recoveredBy(node, (int) random);
  }

  /// Returns whether a node has initialized or recovered this cluster. It derives the id again,
  /// from the node's name and the random bits that this id contains.
  public boolean isInitializedBy(String node) {
    return equals(initializedBy(node, high)) || equals(recoveredBy(node, upperBits(low)));
  }

  private static int upperBits(long value) {
    return (int) (value >>> Integer.SIZE);
  }

  public DatabaseId database() {
    return new DatabaseId(high);
  }

  /// Parses the output of [#toString].
  public static ClusterId parse(String hex) {
    checkArgument(hex.matches("\\p{XDigit}{32}"), "Invalid cluster id '%s'.", hex);
    return new ClusterId(
        HexFormat.fromHexDigitsToLong(hex, 0, HEX_DIGITS_PER_HALF),
        HexFormat.fromHexDigitsToLong(hex, HEX_DIGITS_PER_HALF, 2 * HEX_DIGITS_PER_HALF));
  }

  public static ClusterId read(ByteReader in) {
    return new ClusterId(in.u64("cluster_id"), in.u64("cluster_id"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u64(high).u64(low);
  }

  @Override
  public String toString() {
    return "%016x%016x".formatted(high, low);
  }
}
