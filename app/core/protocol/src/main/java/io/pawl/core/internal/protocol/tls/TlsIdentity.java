// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import io.pawl.domain.registry.NodeName;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/// Who this process is over TLS, and whom it trusts, as the [TlsFiles] said at one moment. A
/// renewal produces a new identity, so each connection uses one consistent set of files.
///
/// @param chain this process's own certificate, followed by any intermediate CAs
/// @param key the private key of that certificate
record TlsIdentity(List<X509Certificate> chain, PrivateKey key, TrustedCas trust) {
  /// Reads and validates the files. A failure names the offending file and the reason.
  static TlsIdentity read(TlsFiles files, TrustedCas.Admitted admitted) {
    List<X509Certificate> chain = PemFiles.certificates(files.certificate());
    X509Certificate leaf = chain.getFirst();
    PrivateKey key = PemFiles.privateKey(files.key(), leaf.getPublicKey());
    if (!KeyPairs.isKeyPair(key, leaf.getPublicKey())) {
      throw PemFiles.unusable(
          files.key(), "does not match the certificate in " + files.certificate());
    }
    if (notAfter(leaf).isBefore(Instant.now())) {
      throw PemFiles.unusable(files.certificate(), "expired at " + notAfter(leaf));
    }
    if (commonName(leaf).isEmpty()) {
      throw PemFiles.unusable(files.certificate(), "must have exactly one common name (CN)");
    }
    return new TlsIdentity(chain, key, new TrustedCas(PemFiles.certificates(files.ca()), admitted));
  }

  /// The name of the member or operator.
  NodeName name() {
    return commonName(chain.getFirst()).orElseThrow();
  }

  /// Returns a copy with the same CAs, which trusts other kinds of peers.
  TlsIdentity admitting(TrustedCas.Admitted peers) {
    return new TlsIdentity(chain, key, new TrustedCas(trust.certificates(), peers));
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

  /// Returns the earliest expiry time among the chain and the CA that issued it. If that CA has
  /// several certificates, the one that expires last counts.
  Instant expiry() {
    Optional<Instant> ca = issuers().map(TlsIdentity::notAfter).max(Comparator.naturalOrder());
    return Stream.concat(chain.stream().map(TlsIdentity::notAfter), ca.stream())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /// Returns why the chain or the CA that issued it is not valid at a time. One valid certificate
  /// of that CA is enough.
  Optional<String> problemAt(Instant now) {
    Optional<String> chainProblem = firstProblem(chain.stream(), now);
    if (chainProblem.isPresent()) {
      return Optional.of("This member's certificate " + chainProblem.get());
    }
    if (issuers().anyMatch(ca -> problemOf(ca, now).isEmpty())) {
      return Optional.empty();
    }
    return firstProblem(issuers(), now)
        .map(reason -> "The certificate of this member's CA " + reason);
  }

  /// The issuing CA's certificates. During a renewal, there may be both an old and a new one.
  private Stream<X509Certificate> issuers() {
    X500Principal issuer = chain.getLast().getIssuerX500Principal();
    return trust.certificates().stream().filter(ca -> ca.getSubjectX500Principal().equals(issuer));
  }

  private static Optional<String> firstProblem(Stream<X509Certificate> certificates, Instant now) {
    return certificates.flatMap(certificate -> problemOf(certificate, now).stream()).findFirst();
  }

  private static Optional<String> problemOf(X509Certificate certificate, Instant now) {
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

  /// Omits the private key.
  @Override
  public String toString() {
    return "TLS identity of " + chain.getFirst().getSubjectX500Principal();
  }
}
