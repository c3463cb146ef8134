// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.hash.Hashing;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/**
 * The four rows that an {@link EncryptedStore} keeps for itself, and that its scans skip. Like the
 * rows with {@link SecretKeys}, they sort before every table.
 *
 * <p>The <em>layout</em> names the rows whose keys are secret. The digest authenticates it, because
 * with a forged layout, a lookup would use the wrong stored key and miss an existing row.
 *
 * <pre>
 * "!!digest"   u64, the sum of the fingerprints of the state's rows; encrypted for "!!digest" | layout
 * "!!key"      the store's key, wrapped by the KEK
 * "!!layout"   version u8 = 2 | prefix_len u32 | the prefix of those rows
 * "!!ring"     the SHA-256 of the first key ring that the store has held; encrypted for "!!ring"
 * </pre>
 */
final class ReservedRows {
  static final Bytes DIGEST = Bytes.utf8("!!digest");
  static final Bytes KEY = Bytes.utf8("!!key");
  static final Bytes LAYOUT = Bytes.utf8("!!layout");
  static final Bytes FIRST_RING = Bytes.utf8("!!ring");

  private final RowCipher cipher;

  /** The associated data of the digest. */
  private final Bytes digestContext;

  ReservedRows(RowCipher cipher) {
    this.cipher = cipher;
    this.digestContext = DIGEST.concat(cipher.layout());
  }

  static boolean includes(Bytes storedKey) {
    return storedKey.equals(DIGEST)
        || storedKey.equals(KEY)
        || storedKey.equals(LAYOUT)
        || storedKey.equals(FIRST_RING);
  }

  Optional<Bytes> digestRow(long sum) {
    return Optional.of(cipher.encryptRow(digestContext, Rows.u64(sum)));
  }

  long readDigest(Bytes storedRow) {
    return Rows.number(cipher.decryptRow(digestContext, storedRow));
  }

  static void requireDigest(Optional<Long> stored, long sum) {
    if (!stored.equals(Optional.of(sum))) {
      throw StoreError.STORE_CORRUPTED.fault(
          "The store does not match its digest: rows were edited, deleted, or replaced with older ones.");
    }
  }

  Optional<Bytes> firstRingRow(KeyRing ring) {
    return Optional.of(cipher.encryptRow(FIRST_RING, hash(ring)));
  }

  /** Ignores which former KEKs are released, because releasing one leaves nothing to erase. */
  static Bytes hash(KeyRing ring) {
    Bytes keys = KeyRingCodec.encode(ring.withKek(ring.kek().withAllReleased()));
    return Bytes.wrap(Hashing.sha256().hashBytes(keys.toArray()).asBytes());
  }
}
