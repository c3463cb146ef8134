// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.Cipher;

/// A KEK that never leaves its PKCS#11 token. It produces the same format as [FileKek], so a file
/// with the same key material can unwrap its keys.
final class Pkcs11Kek implements Kek {
  private final Pkcs11Token token;
  private final String id;
  private volatile boolean closed;

  /// Uses AES-ECB for the id and AES-GCM for a trial wrap, to fail fast if the token lacks either.
  Pkcs11Kek(Pkcs11Token token) {
    this.token = token;
    this.id = computeId();
    try (SecretBytes zeros = SecretBytes.filledBy(_ -> {})) {
      wrap(KeyBinding.PROBE, zeros);
    }
  }

  @Override
  public String kind() {
    return "pkcs11";
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    return execute(key -> KeyWrap.wrap(gcm(), key, binding, dek, WrapNonce.generate()));
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    Optional<SecretBytes> dek = execute(key -> KeyWrap.unwrap(gcm(), key, binding, wrapped));
    if (dek.isEmpty()) {
      // A failed token can look like a wrong key, so use it again. That throws if it has failed.
      computeId();
    }
    return dek;
  }

  @Override
  public String id() {
    requireOpen();
    return id;
  }

  private String computeId() {
    return execute(key -> KeyWrap.id(token.cipher("AES/ECB/NoPadding"), key));
  }

  private Cipher gcm() throws GeneralSecurityException {
    return token.cipher("AES/GCM/NoPadding");
  }

  private <T> T execute(KeyWrap.KeyOperation<T> operation) {
    requireOpen();
    return token.execute(operation);
  }

  private void requireOpen() {
    checkState(!closed, "The KEK is closed.");
  }

  /// Does not log out, because the whole process shares the login.
  @Override
  public void close() {
    closed = true;
  }
}
