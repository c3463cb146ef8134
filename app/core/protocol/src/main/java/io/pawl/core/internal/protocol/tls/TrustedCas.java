// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The CAs that a peer's certificate may come from.
 *
 * <p>A member's certificate must be signed directly by a member CA. Otherwise, every subordinate CA
 * could issue member certificates, and a node cannot know which subordinate CAs exist (ADR 0091).
 *
 * @param ordinary the CAs that are also trusted through any intermediate CA that the peer presents
 * @param members the CAs of members
 */
public record TrustedCas(List<X509Certificate> ordinary, List<X509Certificate> members) {
  static TrustedCas of(List<X509Certificate> ordinary) {
    return new TrustedCas(ordinary, List.of());
  }

  static TrustedCas ofMembers(List<X509Certificate> members) {
    return new TrustedCas(List.of(), members);
  }

  List<X509Certificate> all() {
    return Stream.concat(ordinary.stream(), members.stream()).toList();
  }

  /**
   * Returns the trust anchors against which to validate a chain that starts with this certificate.
   *
   * @throws CertificateException if there are none
   */
  List<X509Certificate> anchorsFor(X509Certificate leaf) throws CertificateException {
    // The certificate of a subordinate CA must not make the owner of its key a member.
    boolean isCa = leaf.getBasicConstraints() >= 0;
    if (members.contains(leaf) || (!isCa && isSignedByMemberCa(leaf))) {
      return members;
    }
    if (!ordinary.isEmpty()) {
      return ordinary;
    }
    throw new CertificateException(
        isCa
            ? "The certificate is that of a CA, but a member's must have CA:FALSE."
            : "The certificate is not signed by a trusted CA: a member's issuer must itself be one of the members' CAs.");
  }

  private boolean isSignedByMemberCa(X509Certificate leaf) {
    return members.stream()
        .filter(ca -> ca.getSubjectX500Principal().equals(leaf.getIssuerX500Principal()))
        .anyMatch(ca -> isSignedBy(leaf, ca.getPublicKey()));
  }

  /** Unlike path validation, this also recognizes an expired certificate. */
  static boolean isSignedBy(X509Certificate certificate, PublicKey key) {
    try {
      certificate.verify(key);
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
