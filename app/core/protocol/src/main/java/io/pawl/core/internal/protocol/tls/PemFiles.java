// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads certificates and private keys from PEM files. Every failure is `CERTIFICATE_UNUSABLE`, and
/// names the file.
final class PemFiles {
  /// The first group names the algorithm, which the label of a key in PKCS#8 does not. The second
  /// is the key. Encrypted keys do not match, because they have PEM headers or a different label.
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([\\w+/=\\s]+)-----END");

  private PemFiles() {}

  static List<X509Certificate> certificates(Path file) {
    try {
      Collection<? extends Certificate> certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(content(file)));
      if (certificates.isEmpty()) {
        throw new CertificateException("No certificate data found");
      }
      return certificates.stream().map(X509Certificate.class::cast).toList();
    } catch (CertificateException e) {
      throw unusable(file, "contains no valid certificate: " + e.getMessage());
    }
  }

  /// Reads the private key for a public key, whose algorithm it must have.
  static PrivateKey privateKey(Path file, PublicKey publicKey) {
    Matcher pem = KEY.matcher(new String(content(file), StandardCharsets.ISO_8859_1));
    if (!pem.find()) {
      throw unusable(file, "contains no unencrypted private key");
    }
    try {
      byte[] key = Base64.getMimeDecoder().decode(pem.group(2));
      boolean isPkcs8 = pem.group(1) == null;
      return KeyFactory.getInstance(publicKey.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(isPkcs8 ? key : Pkcs8.convert(key, publicKey)));
    } catch (IllegalArgumentException | GeneralSecurityException _) {
      // Drop the cause, whose message could contain key material.
      throw unusable(
          file,
          "contains no valid %s private key to match the certificate"
              .formatted(publicKey.getAlgorithm()));
    }
  }

  /// Returns a hash of the contents of all files, for detecting changes.
  static HashCode fingerprint(TlsFiles files) {
    Hasher hasher = Hashing.sha256().newHasher();
    for (Path file : List.of(files.certificate(), files.key(), files.ca())) {
      byte[] content = content(file);
      hasher.putInt(content.length).putBytes(content);
    }
    return hasher.hash();
  }

  private static byte[] content(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw unusable(file, "cannot be read: " + e);
    }
  }

  static Fault unusable(Path file, String reason) {
    return RequestError.CERTIFICATE_UNUSABLE.fault("%s %s.", file, reason);
  }
}
