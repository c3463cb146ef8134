// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/// Wraps data encryption keys (DEKs) under a key encryption key (KEK), with AES-256-GCM, and
/// computes a KEK's id. Each operation has two forms: one for a KEK in memory, and one that takes
/// the cipher of a hardware token. A wrapped key is:
///
/// ```
/// nonce 12 | ciphertext 32 | tag 16
/// ```
///
/// The associated data is the [OpaqueBinding].
@Api(Audience.ADAPTERS)
public final class KeyWrap {
  public static final int NONCE_LENGTH = XaesGcm.NONCE_LENGTH;
  public static final int LENGTH = NONCE_LENGTH + SecretBytes.LENGTH + XaesGcm.TAG_LENGTH;

  /// The block that is encrypted to compute a KEK's id. Publishing part of the result is safe,
  /// because wrapping never passes this block to AES: GCM's inputs are all zeros, or end in a
  /// counter below 5.
  private static final byte[] ID_BLOCK = "pawl.id.of.a.kek".getBytes(StandardCharsets.US_ASCII);

  private static final int ID_BYTES = 4;

  private KeyWrap() {}

  /// A key check value: eight hex digits that identify a KEK without revealing it.
  public static String id(SecretBytes kek) {
    return withKey(kek, key -> id(XaesGcm.newAes(), key));
  }

  /// The key check value of a KEK in a hardware token, computed with an AES-ECB cipher.
  public static String id(Cipher aes, SecretKey kek) throws GeneralSecurityException {
    aes.init(Cipher.ENCRYPT_MODE, kek);
    return HexFormat.of().formatHex(aes.doFinal(ID_BLOCK), 0, ID_BYTES);
  }

  /// Wraps a DEK. The caller must pass a new random nonce for each call.
  public static WrappedDek wrap(
      SecretBytes kek, OpaqueBinding binding, SecretBytes dek, Bytes nonce) {
    return withKey(kek, key -> wrap(XaesGcm.newGcm(), key, binding, dek, nonce));
  }

  /// Wraps a DEK under a KEK in a hardware token, with that token's AES-GCM cipher.
  public static WrappedDek wrap(
      Cipher gcm, SecretKey kek, OpaqueBinding binding, SecretBytes dek, Bytes nonce)
      throws GeneralSecurityException {
    checkArgument(
        nonce.length() == NONCE_LENGTH,
        "A nonce must be %s bytes long, not %s.",
        NONCE_LENGTH,
        nonce.length());
    byte[] plaintext = dek.toArray(SecretAccess.granted());
    try {
      XaesGcm.init(
          gcm, Cipher.ENCRYPT_MODE, kek, nonce.toArray(), binding.associatedData().toArray());
      return new WrappedDek(nonce.concat(Bytes.wrap(gcm.doFinal(plaintext))));
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  /// Returns the DEK, which the caller must close. Empty if the KEK or the binding is wrong or the
  /// bytes are corrupt; these cases are indistinguishable.
  public static Optional<SecretBytes> unwrap(
      SecretBytes kek, OpaqueBinding binding, WrappedDek wrapped) {
    checkState(!kek.isClosed(), "The KEK is closed.");
    return withKey(kek, key -> unwrap(XaesGcm.newGcm(), key, binding, wrapped));
  }

  /// Unwraps a DEK under a KEK in a hardware token, with that token's AES-GCM cipher.
  public static Optional<SecretBytes> unwrap(
      Cipher gcm, SecretKey kek, OpaqueBinding binding, WrappedDek wrapped)
      throws GeneralSecurityException {
    if (wrapped.bytes().length() != LENGTH) {
      return Optional.empty();
    }
    byte[] nonce = wrapped.bytes().prefix(NONCE_LENGTH).toArray();
    XaesGcm.init(gcm, Cipher.DECRYPT_MODE, kek, nonce, binding.associatedData().toArray());
    byte[] dek = {};
    try {
      dek = gcm.doFinal(wrapped.bytes().suffix(NONCE_LENGTH).toArray());
      return Optional.of(SecretBytes.copyOf(dek, SecretAccess.granted()));
    } catch (AEADBadTagException mismatch) {
      return Optional.empty();
    } finally {
      Arrays.fill(dek, (byte) 0);
    }
  }

  /// An operation of a cipher under a key.
  @FunctionalInterface
  public interface KeyOperation<T> {
    T run(SecretKey kek) throws GeneralSecurityException;
  }

  /// Runs an operation with a temporary copy of an in-memory KEK.
  private static <T> T withKey(SecretBytes kek, KeyOperation<T> operation) {
    byte[] key = kek.toArray(SecretAccess.granted());
    try {
      return operation.run(new SecretKeySpec(key, "AES"));
    } catch (GeneralSecurityException failure) {
      throw XaesGcm.bug(failure);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }
}
