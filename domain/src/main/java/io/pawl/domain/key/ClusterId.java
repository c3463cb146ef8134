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
public record ClusterId(long high, long low) {
  /// The number of hex digits in each half.
  private static final int HALF = 16;

  /// Returns the cluster id of a new database that this node initializes. The first half is
  /// `random`, and the second is a hash of `random` and the node's name. [#isInitializedBy] can
  /// therefore check a node's claim to be the first member.
  public static ClusterId initializedBy(String node, long random) {
    return new ClusterId(
        random,
        Hashing.sha256().newHasher().putLong(random).putString(node, UTF_8).hash().asLong());
  }

  /// Returns the id of the cluster that continues this one's database after a recovery on a node.
  /// Its second half consists of `random`, and of a hash that includes the node's name.
  public ClusterId recoveredBy(String node, int random) {
    Hasher hasher = Hashing.sha256().newHasher().putLong(high).putLong(random);
    long hash = hasher.putString(node, UTF_8).hash().asLong();
    return new ClusterId(high, (long) random << Integer.SIZE | hash >>> Integer.SIZE);
  }

  /// Returns the id of a cluster that a node restores or recovers from this one, with a possible
  /// loss of writes. Its database is a [successor][DatabaseId#successor] of this one's.
  public ClusterId succeededBy(String node, long random) {
    DatabaseId successor = database().successor((int) (random >>> Integer.SIZE));
    return new ClusterId(successor.value(), low).recoveredBy(node, (int) random);
  }

  /// Returns whether a node has initialized or recovered this cluster.
  public boolean isInitializedBy(String node) {
    return equals(initializedBy(node, high))
        || equals(recoveredBy(node, (int) (low >>> Integer.SIZE)));
  }

  public DatabaseId database() {
    return new DatabaseId(high);
  }

  /// Parses the output of [#toString].
  public static ClusterId parse(String hex) {
    checkArgument(hex.matches("\\p{XDigit}{32}"), "Invalid cluster id '%s'.", hex);
    return new ClusterId(
        HexFormat.fromHexDigitsToLong(hex, 0, HALF),
        HexFormat.fromHexDigitsToLong(hex, HALF, 2 * HALF));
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
