// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.primitives.Bytes;
import java.security.PublicKey;
import java.util.Arrays;

/// Converts a private key in PKCS#1 or SEC 1, as written by OpenSSL, cert-manager and Vault, to
/// PKCS#8, which is the only format that the JDK reads. Those formats have no algorithm identifier,
/// so it is copied from the certificate's public key.
///
/// ```
/// public key    SEQUENCE { algorithm SEQUENCE, key BIT STRING }
/// PKCS#8        SEQUENCE { version INTEGER = 0, algorithm SEQUENCE, key OCTET STRING }
/// ```
///
/// Both are in DER, where a value consists of a one-byte tag, a length and the content. A length
/// below 128 takes one byte. A larger one follows a byte that is [#LONG_FORM] plus the number of
/// bytes in the length.
final class Pkcs8 {
  // The DER tags that a PKCS#8 key uses.
  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;

  private static final int LONG_FORM = 0x80;

  /// A tag, and the first byte of a length.
  private static final int SHORT_HEADER_BYTES = 2;

  private Pkcs8() {}

  static byte[] convert(byte[] privateKey, PublicKey publicKey) {
    byte[] algorithm = algorithmOf(publicKey);
    byte[] version = der(INTEGER, new byte[] {0});
    return der(SEQUENCE, Bytes.concat(version, algorithm, der(OCTET_STRING, privateKey)));
  }

  /// Returns the first value within the public key's outer sequence.
  private static byte[] algorithmOf(PublicKey publicKey) {
    byte[] encoded = publicKey.getEncoded();
    int firstLengthByte = Byte.toUnsignedInt(encoded[1]);
    int moreLengthBytes = firstLengthByte < LONG_FORM ? 0 : firstLengthByte - LONG_FORM;
    int start = SHORT_HEADER_BYTES + moreLengthBytes;
    int length = encoded[start + 1]; // An algorithm identifier is shorter than 128 bytes.
    return Arrays.copyOfRange(encoded, start, start + SHORT_HEADER_BYTES + length);
  }

  /// Encodes a DER value of less than 64 KiB.
  static byte[] der(int tag, byte[] content) {
    return Bytes.concat(new byte[] {(byte) tag}, encodeLength(content.length), content);
  }

  private static byte[] encodeLength(int length) {
    if (length < LONG_FORM) {
      return new byte[] {(byte) length};
    }
    if (length <= 0xff) {
      return new byte[] {(byte) (LONG_FORM + 1), (byte) length};
    }
    return new byte[] {(byte) (LONG_FORM + 2), (byte) (length >> 8), (byte) length};
  }
}
