// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.crypto.tink.DeterministicAead;
import com.google.crypto.tink.subtle.AesSiv;
import io.pawl.domain.seal.Hkdf;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;

/// Encrypts the pages of one store with Tink's AES-SIV (RFC 5297). Thread-safe.
///
/// Pages cannot use registered nonces, because a member must write them before it can register:
/// after a crash, in a restore, and without a quorum. Their IDs cannot serve as nonces either,
/// because a crash makes them repeat. AES-SIV derives its nonce from the content, and that nonce is
/// also the tag. Two pages therefore share a keystream only if they are identical.
///
/// ```
/// ciphertext         tag 16 | the plaintext, padded with zeros to a multiple of 512 bytes
/// associated data    the key under which the engine stores the ciphertext
/// ```
final class PageCipher {
  static final int TAG_BYTES = 16;

  /// Hides the exact lengths of rows.
  private static final int PADDING_UNIT = 512;

  private static final Bytes KEY_LABEL = Bytes.utf8("pawl.page.v1");
  private static final int SIV_KEY_BYTES = 64;

  /// Every JDK provides the algorithms and the parameters are constant, so a failure is a bug.
  private static final String BUG = "Unexpected failure of the page cipher.";

  private final DeterministicAead aead;

  /// Derives a cipher from a storage key.
  ///
  /// @param header the store's unencrypted header. Nothing decrypts if a byte of it has changed
  PageCipher(SecretBytes storageKey, Bytes header) {
    Bytes info = KEY_LABEL.concat(header);
    try {
      aead = new AesSiv(Hkdf.derive(storageKey, info, SIV_KEY_BYTES, SecretAccess.granted()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(BUG, e);
    }
  }

  byte[] encrypt(Bytes name, byte[] plaintext) {
    int units = Math.ceilDiv(plaintext.length, PADDING_UNIT);
    try {
      return aead.encryptDeterministically(
          Arrays.copyOf(plaintext, units * PADDING_UNIT), name.toArray());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(BUG, e);
    }
  }

  /// Returns the padded plaintext, or empty unless this store encrypted it under this name.
  Optional<byte[]> decrypt(Bytes name, byte[] ciphertext) {
    try {
      return Optional.of(aead.decryptDeterministically(ciphertext, name.toArray()));
    } catch (GeneralSecurityException notAuthentic) {
      return Optional.empty();
    }
  }
}
