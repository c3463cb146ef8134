// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.seal.Keystore.Dek;
import io.pawl.domain.wire.ByteViews;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;

/// Authenticates and decrypts the [envelopes][Envelope] that a [Sealer] produces. Thread-safe.
public final class Opener {
  private final Keystore keys;

  public Opener(Keystore keys) {
    this.keys = keys;
  }

  /// Returns the plaintext of an envelope.
  ///
  /// @param context the context that it was sealed with
  /// @throws Fault `INTEGRITY` if authentication fails, `KEY_UNKNOWN` if the keystore lacks its
  ///   key, or `ENVELOPE_MALFORMED` if it is malformed
  public byte[] open(Bytes envelope, byte[] context) {
    Envelope parts = Envelope.decode(envelope).orElseThrow();
    ByteBuffer ciphertext = ByteViews.bufferOf(parts.ciphertext());
    Dek dek = keys.get(parts.dek());
    byte[] secret = dek.toArray();
    try {
      Cipher gcm =
          XaesGcm.gcm(
              Cipher.DECRYPT_MODE,
              XaesGcm.derive(secret, parts.salt()),
              parts.nonce().bytes().toArray(),
              Envelope.associatedData(dek.binding(), context));
      int offset = ciphertext.arrayOffset() + ciphertext.position();
      return gcm.doFinal(ciphertext.array(), offset, ciphertext.remaining());
    } catch (AEADBadTagException altered) {
      throw CoreError.INTEGRITY.fault("Authentication failed under key %s.", parts.dek());
    } catch (GeneralSecurityException e) {
      throw XaesGcm.bug(e);
    } finally {
      Arrays.fill(secret, (byte) 0);
    }
  }
}
