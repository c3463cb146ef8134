// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/// The form in which members compare their states. A state's digest is an unkeyed hash of
/// plaintext, so someone who saw it before and after a commit could test guesses of that commit.
/// Members therefore exchange a MAC of the digest, which shows someone without the key only whether
/// two states are equal.
///
/// ```
/// the first 8 bytes, little-endian, of the HMAC-SHA-256 of: index u64 | digest u64
/// ```
///
/// The MAC's key is derived from a raft key with HKDF-Extract and the salt `pawl.digest.v1`.
public final class KeyedDigest {
  private static final Bytes KEY_SALT = Bytes.utf8("pawl.digest.v1");

  private KeyedDigest() {}

  /// Returns the MAC of the digest after a log entry, or empty if the keystore lacks the key.
  ///
  /// @param key the raft key that was active after that entry, so that all members use the same one
  public static Optional<Long> of(Keystore keys, DekId key, long index, long digest) {
    Bytes message = new ByteWriter().u64(index).u64(digest).toBytes();
    try {
      return Optional.of(keys.get(key).mac(KEY_SALT).hashBytes(message.toArray()).asLong());
    } catch (Fault notLoaded) {
      return Optional.empty();
    }
  }
}
