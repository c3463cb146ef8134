// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.registry.NodeName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/// An immutable snapshot of the TLS files: certificate chain, private key and trusted CAs.
record TlsIdentity(List<X509Certificate> chain, PrivateKey key, TrustedCas trust) {
  private static final byte[] PROBE = "pawl".getBytes(StandardCharsets.US_ASCII);

  /// Does not match encrypted keys, which have PEM headers or a different label.
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([\\w+/=\\s]+)-----END");

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION = {2, 1, 0};

  /// Reads and validates the files. A failure names the offending file and the reason.
  static TlsIdentity read(TlsFiles files, TrustedCas.Admitted admitted) {
    List<X509Certificate> chain = certificates(files.certificate());
    X509Certificate leaf = chain.getFirst();
    PrivateKey key = key(files.key(), leaf.getPublicKey());
    if (!isKeyPair(key, leaf.getPublicKey())) {
      throw unusable(files.key(), "does not match the certificate in " + files.certificate());
    }
    if (notAfter(leaf).isBefore(Instant.now())) {
      throw unusable(files.certificate(), "expired at " + notAfter(leaf));
    }
    if (commonName(leaf).isEmpty()) {
      throw unusable(files.certificate(), "must have exactly one common name (CN)");
    }
    return new TlsIdentity(chain, key, new TrustedCas(certificates(files.ca()), admitted));
  }

  /// Returns the certificates of all trusted CAs.
  List<X509Certificate> authorities() {
    return trust.all();
  }

  /// The name of the member or operator.
  NodeName name() {
    return commonName(chain.getFirst()).orElseThrow();
  }

  /// Returns a copy that admits other peers of the same CAs.
  TlsIdentity admitting(TrustedCas.Admitted peers) {
    return new TlsIdentity(chain, key, new TrustedCas(trust.all(), peers));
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

  private static Fault unusable(Path file, String reason) {
    return RequestError.CERTIFICATE_UNUSABLE.fault("%s %s.", file, reason);
  }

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

  private static PrivateKey key(Path file, PublicKey publicKey) {
    Matcher pem = KEY.matcher(new String(content(file), StandardCharsets.ISO_8859_1));
    if (!pem.find()) {
      throw unusable(file, "contains no unencrypted private key");
    }
    try {
      byte[] key = Base64.getMimeDecoder().decode(pem.group(2));
      return KeyFactory.getInstance(publicKey.getAlgorithm())
          .generatePrivate(
              new PKCS8EncodedKeySpec(pem.group(1) == null ? key : pkcs8(key, publicKey)));
    } catch (IllegalArgumentException | GeneralSecurityException _) {
      // Drop the cause, whose message could contain key material.
      throw unusable(
          file,
          "contains no valid %s private key to match the certificate"
              .formatted(publicKey.getAlgorithm()));
    }
  }

  /// Converts a PKCS#1 or SEC 1 key, as written by OpenSSL, cert-manager and Vault, to PKCS#8.
  /// These formats have no algorithm identifier, so it is copied from the certificate's public key.
  private static byte[] pkcs8(byte[] key, PublicKey publicKey) {
    // SEQUENCE { SEQUENCE { algorithm }, BIT STRING }. The inner sequence is under 128 bytes long.
    byte[] info = publicKey.getEncoded();
    int from = info[1] >= 0 ? 2 : 2 + (info[1] & 0x7f);
    byte[] algorithm = Arrays.copyOfRange(info, from, from + 2 + info[from + 1]);
    return der(SEQUENCE, Bytes.concat(VERSION, algorithm, der(OCTET_STRING, key)));
  }

  static byte[] der(int tag, byte[] content) {
    int length = content.length;
    byte[] header =
        length < 0x80
            ? new byte[] {(byte) tag, (byte) length}
            : length < 0x100
                ? new byte[] {(byte) tag, (byte) 0x81, (byte) length}
                : new byte[] {(byte) tag, (byte) 0x82, (byte) (length >> 8), (byte) length};
    return Bytes.concat(header, content);
  }

  private static boolean isKeyPair(PrivateKey key, PublicKey publicKey) {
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

  /// Returns the certificate's common name, or empty unless it has exactly one.
  static Optional<NodeName> commonName(X509Certificate certificate) {
    try {
      List<Object> names = new ArrayList<>();
      for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        // One part can have several attributes, as in CN=a+CN=b.
        Attribute values = part.toAttributes().get("CN");
        if (values != null) {
          names.addAll(Collections.list(values.getAll()));
        }
      }
      return names.size() == 1 && names.getFirst() instanceof String name
          ? Optional.of(new NodeName(name))
          : Optional.empty();
    } catch (NamingException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Returns the earliest expiry time among the chain and the CA that issued it.
  Instant expiry() {
    Optional<Instant> ca = issuers().map(TlsIdentity::notAfter).max(Comparator.naturalOrder());
    return Stream.concat(chain.stream().map(TlsIdentity::notAfter), ca.stream())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /// Returns why the chain or the CA that issued it is not valid at a time, if it is not.
  Optional<String> problemAt(Instant now) {
    Optional<String> own = firstViolation(chain.stream(), now);
    if (own.isPresent() || issuers().anyMatch(ca -> violation(ca, now).isEmpty())) {
      return own.map(reason -> "This member's certificate " + reason);
    }
    return firstViolation(issuers(), now)
        .map(reason -> "The certificate of this member's CA " + reason);
  }

  /// The issuing CA's certificates. During a renewal, there may be both an old and a new one.
  private Stream<X509Certificate> issuers() {
    X500Principal issuer = chain.getLast().getIssuerX500Principal();
    return authorities().stream().filter(ca -> ca.getSubjectX500Principal().equals(issuer));
  }

  private static Optional<String> firstViolation(
      Stream<X509Certificate> certificates, Instant now) {
    return certificates.flatMap(certificate -> violation(certificate, now).stream()).findFirst();
  }

  private static Optional<String> violation(X509Certificate certificate, Instant now) {
    Instant notBefore = certificate.getNotBefore().toInstant();
    if (now.isBefore(notBefore)) {
      return Optional.of("is not valid until %s. Check this machine's clock.".formatted(notBefore));
    }
    return now.isAfter(notAfter(certificate))
        ? Optional.of("expired at %s. Renew it.".formatted(notAfter(certificate)))
        : Optional.empty();
  }

  private static Instant notAfter(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  @Override
  public String toString() {
    return "TLS identity of " + chain.getFirst().getSubjectX500Principal();
  }
}
