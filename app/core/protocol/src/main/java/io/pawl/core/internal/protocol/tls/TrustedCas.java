// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.net.UrlEscapers;
import io.pawl.domain.registry.NodeName;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/// The CAs that a peer's certificate may come from, and which of their certificates count.
///
/// A member's certificate must be signed directly by one of the CAs. Otherwise, every subordinate
/// CA could issue member certificates, and a node cannot know which subordinate CAs exist.
///
/// A member's certificate must also allow server authentication. A client-only certificate from the
/// same CA identifies an operator.
record TrustedCas(List<X509Certificate> certificates, Admitted admitted) {
  /// Whose certificates are trusted.
  enum Admitted {
    /// Anyone with a path to one of the CAs. This is how a client verifies a server.
    ANY_PATH,
    MEMBERS,
    MEMBERS_AND_OPERATORS
  }

  /// Checks what path validation does not: that a certificate is of a kind that is admitted.
  ///
  /// @throws CertificateException if it is not
  void checkAdmitted(X509Certificate leaf) throws CertificateException {
    if (admitted == Admitted.ANY_PATH) {
      return;
    }
    // A certificate that is itself listed, such as a self-signed one, needs no issuer.
    if (!certificates.contains(leaf)) {
      // The certificate of a subordinate CA must not make the owner of its key a member.
      boolean isCa = leaf.getBasicConstraints() >= 0;
      if (isCa) {
        throw new CertificateException(
            "The certificate is that of a CA, but a member's must have CA:FALSE.");
      }
      if (!isSignedDirectly(leaf)) {
        throw new CertificateException(
            "The certificate is not signed by a trusted CA: a member's issuer must itself be one of the members' CAs.");
      }
    }
    if (admitted == Admitted.MEMBERS && !KeyUsages.allowsServer(leaf)) {
      throw notAMember(leaf);
    }
  }

  private static CertificateException notAMember(X509Certificate leaf) {
    String name = TlsIdentity.commonName(leaf).map(NodeName::value).orElse("unnamed");
    return new CertificateException(
        ("The certificate of %s is client-only, so it is not a member's. Use it only at a"
                + " node's HTTP port, and give a member a certificate that allows serverAuth.")
            .formatted(UrlEscapers.urlPathSegmentEscaper().escape(name)));
  }

  private boolean isSignedDirectly(X509Certificate leaf) {
    return certificates.stream()
        .filter(ca -> ca.getSubjectX500Principal().equals(leaf.getIssuerX500Principal()))
        .anyMatch(ca -> isSignedBy(leaf, ca.getPublicKey()));
  }

  /// Checks only the signature. An expired certificate passes, so that path validation reports it
  /// as expired.
  private static boolean isSignedBy(X509Certificate certificate, PublicKey key) {
    try {
      certificate.verify(key);
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }
}
