// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.wire.Bytes;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/// Derives subkeys with the JDK's HKDF-SHA256 (RFC 5869), so that each use of a key has a subkey of
/// its own. The JDK copies the key into its parameters, and that copy cannot be zeroed.
public final class Hkdf {
  private Hkdf() {}

  /// Runs both steps of HKDF, extract and expand, without a salt.
  public static byte[] derive(SecretBytes key, Bytes info, int length, SecretAccess access) {
    byte[] material = key.toArray(access);
    try {
      return run(HKDFParameterSpec.ofExtract().addIKM(material).thenExpand(info.toArray(), length));
    } finally {
      Arrays.fill(material, (byte) 0);
    }
  }

  /// Runs only HKDF-Extract, which returns 32 bytes.
  static byte[] extract(byte[] key, Bytes salt) {
    return run(HKDFParameterSpec.ofExtract().addIKM(key).addSalt(salt.toArray()).extractOnly());
  }

  private static byte[] run(HKDFParameterSpec parameters) {
    try {
      return KDF.getInstance("HKDF-SHA256").deriveData(parameters);
    } catch (GeneralSecurityException e) {
      throw XaesGcm.bug(e);
    }
  }
}
