// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.net.UrlEscapers;
import io.pawl.domain.registry.NodeName;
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
 * <p>A member's certificate must also allow server authentication. A client-only certificate from a
 * member CA identifies an application's operator (ADR 0113).
 *
 * @param ordinary the CAs that are also trusted through any intermediate CA that the peer presents
 * @param members the CAs of members
 * @param admitsOperators whether a client-only certificate from a member CA is trusted
 */
public record TrustedCas(
    List<X509Certificate> ordinary, List<X509Certificate> members, boolean admitsOperators) {
  /** Creates a set that does not admit operators. */
  TrustedCas(List<X509Certificate> ordinary, List<X509Certificate> members) {
    this(ordinary, members, /* admitsOperators= */ false);
  }

  static TrustedCas of(List<X509Certificate> ordinary) {
    return new TrustedCas(ordinary, List.of());
  }

  static TrustedCas ofMembers(List<X509Certificate> members) {
    return new TrustedCas(List.of(), members);
  }

  TrustedCas admittingOperators() {
    return new TrustedCas(ordinary, members, /* admitsOperators= */ true);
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
      if (!admitsOperators && !KeyUsages.allowsServer(leaf)) {
        throw notAMember(leaf);
      }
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

  private static CertificateException notAMember(X509Certificate leaf) {
    String name = TlsIdentity.commonName(leaf).map(NodeName::value).orElse("unnamed");
    return new CertificateException(
        ("The certificate of %s is client-only, so it is not a member's. Use it only at an"
                + " application's HTTP port, and give a member a certificate that allows serverAuth.")
            .formatted(UrlEscapers.urlPathSegmentEscaper().escape(name)));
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
