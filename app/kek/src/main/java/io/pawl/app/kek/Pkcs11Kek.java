// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.kek;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * A KEK that never leaves its PKCS#11 token. It produces the same format as {@link FileKek}, so a
 * file with the same key material can unwrap its keys.
 */
final class Pkcs11Kek implements Kek {
  private static final int TAG_BITS = 128;

  private final Pkcs11Token token;
  private final String id;
  private volatile boolean closed;

  private Pkcs11Kek(Pkcs11Token token) {
    this.token = token;
    this.id = computeId();
  }

  /** Exercises both ciphers once, to fail fast if the token does not support one of them. */
  static Pkcs11Kek open(Pkcs11Token token) {
    Pkcs11Kek kek = new Pkcs11Kek(token);
    byte[] probe = new byte[SecretBytes.LENGTH];
    kek.execute(() -> kek.gcm(Cipher.ENCRYPT_MODE, FileKek.newNonce(), Bytes.EMPTY).doFinal(probe));
    return kek;
  }

  @Override
  public String kind() {
    return "pkcs11";
  }

  @Override
  public WrappedDek wrap(KeyBinding binding, SecretBytes dek) {
    Bytes nonce = FileKek.newNonce();
    byte[] plaintext = dek.toArray(SecretAccess.granted());
    try {
      byte[] sealed =
          execute(
              () -> gcm(Cipher.ENCRYPT_MODE, nonce, binding.associatedData()).doFinal(plaintext));
      return new WrappedDek(nonce.concat(Bytes.wrap(sealed)));
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  @Override
  public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
    requireOpen();
    if (wrapped.bytes().length() != KeyWrap.LENGTH) {
      return Optional.empty();
    }
    Bytes nonce = wrapped.bytes().prefix(KeyWrap.NONCE_LENGTH);
    byte[] sealed = wrapped.bytes().suffix(KeyWrap.NONCE_LENGTH).toArray();
    Optional<SecretBytes> dek =
        execute(
            () -> {
              try {
                Cipher cipher = gcm(Cipher.DECRYPT_MODE, nonce, binding.associatedData());
                return Optional.of(secret(cipher.doFinal(sealed)));
              } catch (AEADBadTagException mismatch) {
                return Optional.empty();
              }
            });
    if (dek.isEmpty()) {
      // A token failure looks like a bad tag, so probe the token. This throws if it has failed.
      var unused = computeId();
    }
    return dek;
  }

  @Override
  public String id() {
    requireOpen();
    return id;
  }

  private String computeId() {
    return execute(
        () -> KeyWrap.id(Cipher.getInstance("AES/ECB/NoPadding", token.provider()), token.key()));
  }

  private Cipher gcm(int mode, Bytes nonce, Bytes aad) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", token.provider());
    cipher.init(mode, token.key(), new GCMParameterSpec(TAG_BITS, nonce.toArray()));
    cipher.updateAAD(aad.toArray());
    return cipher;
  }

  /** Copies the array, and then zeroes it. */
  private static SecretBytes secret(byte[] bytes) {
    try {
      return SecretBytes.copyOf(bytes, SecretAccess.granted());
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  /** A cryptographic operation that runs in the token. */
  @FunctionalInterface
  private interface TokenOperation<T> {
    T run() throws GeneralSecurityException;
  }

  private <T> T execute(TokenOperation<T> operation) {
    requireOpen();
    try {
      return operation.run();
    } catch (GeneralSecurityException | ProviderException e) {
      throw Pkcs11Token.unavailable(token.location(), e);
    }
  }

  private void requireOpen() {
    checkState(!closed, "The KEK is closed.");
  }

  @Override
  public void close() {
    closed = true;
  }
}
