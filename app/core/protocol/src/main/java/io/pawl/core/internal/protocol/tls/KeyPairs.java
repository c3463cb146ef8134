// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import io.pawl.domain.fault.Fault;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;

/// Tells whether a private key belongs to a certificate. The two are in separate files, so a
/// renewal cannot replace both at once.
public final class KeyPairs {
  /// Any message will do for [#isKeyPair].
  private static final byte[] PROBE = "pawl".getBytes(StandardCharsets.US_ASCII);

  private KeyPairs() {}

  /// Returns whether a PEM file holds the private key for a public key.
  ///
  /// @throws Fault `CERTIFICATE_UNUSABLE` if it holds no usable key
  public static boolean holdsKeyFor(Path file, PublicKey publicKey) {
    return isKeyPair(PemFiles.privateKey(file, publicKey), publicKey);
  }

  /// Returns whether a signature by the private key verifies under the public key.
  static boolean isKeyPair(PrivateKey key, PublicKey publicKey) {
    String algorithm =
        switch (publicKey.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> publicKey.getAlgorithm();
        };
    try {
      Signature signer = Signature.getInstance(algorithm);
      signer.initSign(key);
      signer.update(PROBE);
      byte[] signature = signer.sign();
      signer.initVerify(publicKey);
      signer.update(PROBE);
      return signer.verify(signature);
    } catch (GeneralSecurityException _) {
      return false;
    }
  }
}
