// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.key.WrappedDek;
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

/**
 * Wraps DEKs under an in-memory KEK, with AES-256-GCM.
 *
 * <pre>
 * nonce 12 | ciphertext 32 | tag 16
 * </pre>
 *
 * The associated data is the {@link KeyBinding}.
 */
public final class KeyWrap {
  public static final int NONCE_LENGTH = XaesGcm.NONCE_LENGTH;
  public static final int LENGTH = NONCE_LENGTH + SecretBytes.LENGTH + XaesGcm.TAG_LENGTH;

  /**
   * The block that is encrypted to compute a KEK's id. GCM never encrypts it when wrapping, because
   * GCM's AES inputs are zero or end in a counter below 5.
   */
  private static final byte[] ID = "pawl.id.of.a.kek".getBytes(StandardCharsets.US_ASCII);

  private KeyWrap() {}

  /** A key check value: eight hex digits that identify a KEK without revealing it. */
  public static String id(SecretBytes kek) {
    byte[] key = kek.toArray(SecretAccess.granted());
    try {
      return id(XaesGcm.newAes(), new SecretKeySpec(key, "AES"));
    } catch (GeneralSecurityException failure) {
      throw XaesGcm.bug(failure);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  /** The key check value of a KEK in a hardware token, computed with an AES-ECB cipher. */
  public static String id(Cipher aes, SecretKey kek) throws GeneralSecurityException {
    aes.init(Cipher.ENCRYPT_MODE, kek);
    return HexFormat.of().formatHex(aes.doFinal(ID), 0, 4);
  }

  /** Wraps a DEK. The caller must pass a new random nonce for each call. */
  public static WrappedDek wrap(SecretBytes kek, KeyBinding binding, SecretBytes dek, Bytes nonce) {
    checkArgument(
        nonce.length() == NONCE_LENGTH,
        "A nonce must be %s bytes long, not %s.",
        NONCE_LENGTH,
        nonce.length());
    byte[] plaintext = dek.toArray(SecretAccess.granted());
    try {
      Bytes sealed =
          Bytes.copyOf(cipher(Cipher.ENCRYPT_MODE, kek, binding, nonce).doFinal(plaintext));
      return new WrappedDek(nonce.concat(sealed));
    } catch (GeneralSecurityException failure) {
      throw XaesGcm.bug(failure);
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  /**
   * Returns the DEK, which the caller must close. Empty if the KEK or the binding is wrong or the
   * bytes are corrupt; these cases are indistinguishable.
   */
  public static Optional<SecretBytes> unwrap(
      SecretBytes kek, KeyBinding binding, WrappedDek wrapped) {
    // Checked first, so that a closed KEK is reported for every input.
    checkState(!kek.isClosed(), "The KEK is closed.");
    if (wrapped.bytes().length() != LENGTH) {
      return Optional.empty();
    }
    byte[] array = wrapped.bytes().toArray();
    Bytes nonce = wrapped.bytes().prefix(NONCE_LENGTH);
    try {
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, kek, binding, nonce);
      return Optional.of(copyAndZero(cipher.doFinal(array, NONCE_LENGTH, LENGTH - NONCE_LENGTH)));
    } catch (AEADBadTagException mismatch) {
      return Optional.empty();
    } catch (GeneralSecurityException failure) {
      throw XaesGcm.bug(failure);
    }
  }

  private static Cipher cipher(int mode, SecretBytes kek, KeyBinding binding, Bytes nonce)
      throws GeneralSecurityException {
    byte[] key = kek.toArray(SecretAccess.granted());
    try {
      return XaesGcm.init(
          XaesGcm.newGcm(),
          mode,
          new SecretKeySpec(key, "AES"),
          nonce.toArray(),
          binding.associatedData().toArray());
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  private static SecretBytes copyAndZero(byte[] dek) {
    try {
      return SecretBytes.copyOf(dek, SecretAccess.granted());
    } finally {
      Arrays.fill(dek, (byte) 0);
    }
  }
}
