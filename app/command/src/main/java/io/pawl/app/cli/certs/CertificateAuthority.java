// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.certs;

import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import com.google.common.collect.Comparators;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Issues X.509 certificates. Bouncy Castle encodes them, and the JDK signs them.
///
/// @param expiry when the CA expires. No certificate that it issues outlives it
record CertificateAuthority(X500Principal name, KeyPair keys, Instant expiry) {
  /// Certificates are backdated, to allow for clock skew.
  private static final Duration BACKDATING = Duration.ofHours(1);

  private static final int SERIAL_BITS = 128;

  // Whether a verifier must reject a certificate if it does not understand an extension.
  private static final boolean CRITICAL = true;
  private static final boolean NOT_CRITICAL = false;

  /// Returns the CA's own certificate, which allows no intermediate CAs.
  X509Certificate selfSigned() throws IOException, GeneralSecurityException {
    return sign(
        builder(name, keys.getPublic(), expiry)
            .addExtension(Extension.basicConstraints, CRITICAL, new BasicConstraints(0))
            .addExtension(Extension.keyUsage, CRITICAL, new KeyUsage(KeyUsage.keyCertSign)));
  }

  /// Returns the certificate of a member or an operator.
  ///
  /// @param hosts empty for an operator, whose certificate then cannot authenticate a server
  X509Certificate issue(
      X500Principal subject, PublicKey key, Collection<String> hosts, Duration validity)
      throws IOException, GeneralSecurityException {
    KeyPurposeId[] purposes =
        hosts.isEmpty()
            ? new KeyPurposeId[] {id_kp_clientAuth}
            : new KeyPurposeId[] {id_kp_serverAuth, id_kp_clientAuth};
    X509v3CertificateBuilder certificate =
        builder(subject, key, Comparators.min(Instant.now().plus(validity), expiry))
            .addExtension(Extension.basicConstraints, CRITICAL, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, CRITICAL, new KeyUsage(KeyUsage.digitalSignature))
            .addExtension(Extension.extendedKeyUsage, NOT_CRITICAL, new ExtendedKeyUsage(purposes));
    if (!hosts.isEmpty()) {
      GeneralName[] names =
          hosts.stream().map(CertificateAuthority::encode).distinct().toArray(GeneralName[]::new);
      certificate.addExtension(
          Extension.subjectAlternativeName, NOT_CRITICAL, new GeneralNames(names));
    }
    return sign(certificate);
  }

  /// Compares two hosts as a certificate encodes them, because an IP address has several spellings.
  static boolean isSameHost(String one, String other) {
    return encode(one).equals(encode(other));
  }

  private static GeneralName encode(String host) {
    return new GeneralName(
        InetAddresses.isInetAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  private X509v3CertificateBuilder builder(X500Principal subject, PublicKey key, Instant notAfter)
      throws IOException, GeneralSecurityException {
    // A serial number must be positive.
    BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE);
    Date notBefore = Date.from(Instant.now().minus(BACKDATING));
    JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
    return new JcaX509v3CertificateBuilder(
            name, serial, notBefore, Date.from(notAfter), subject, key)
        .addExtension(
            Extension.subjectKeyIdentifier, NOT_CRITICAL, ids.createSubjectKeyIdentifier(key))
        .addExtension(
            Extension.authorityKeyIdentifier,
            NOT_CRITICAL,
            ids.createAuthorityKeyIdentifier(keys.getPublic()));
  }

  /// Signs a certificate, and verifies the signature. That fails if the CA's private key does not
  /// match its public key.
  private X509Certificate sign(X509v3CertificateBuilder content) throws GeneralSecurityException {
    try {
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
      X509Certificate signed =
          new JcaX509CertificateConverter().getCertificate(content.build(signer));
      signed.verify(keys.getPublic());
      return signed;
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }
}
