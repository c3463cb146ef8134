// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;

/// A running hash of every write to the state, equal on members that have applied the same entries.
/// It detects accidental divergence, and is no defense against an attacker.
///
/// It is a hash of plaintext, against which a guess of a value could be tested. Members therefore
/// exchange only a MAC of it.
final class StateDigest {
  private static final HashFunction HASH = Hashing.farmHashFingerprint64();

  /// Stands for the checksum of a removed row. No CRC is negative.
  private static final long REMOVED = -1;

  private StateDigest() {}

  /// Extends the digest with the writes of one entry.
  static long after(long before, LogPosition entry, Map<Bytes, Optional<Bytes>> changes) {
    long sum = 0;
    for (Map.Entry<Bytes, Optional<Bytes>> change : changes.entrySet()) {
      long keyCrc = change.getKey().crc32c();
      long rowCrc = change.getValue().map(Bytes::crc32c).orElse(REMOVED);
      // Addition is commutative, so the iteration order of the map does not matter.
      sum += HASH.hashLong((keyCrc << Integer.SIZE) ^ rowCrc).asLong();
    }
    return HASH.newHasher()
        .putLong(before)
        .putLong(entry.term())
        .putLong(entry.index())
        .putLong(sum)
        .hash()
        .asLong();
  }
}
