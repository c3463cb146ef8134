// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.certs;

import static io.pawl.app.cli.certs.CertificateFiles.MEMBERS_CA;
import static io.pawl.domain.fault.RequestError.CERTIFICATE_UNUSABLE;
import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Iterables;
import io.pawl.core.internal.protocol.tls.KeyPairs;
import io.pawl.core.internal.protocol.tls.KeyUsages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/// Issues and renews the certificates in a directory: that of the members' CA, and the leaf
/// certificates that it signs for members and operators. Only a renewal overwrites a file.
/// Otherwise, an existing certificate is checked against what was requested, and kept.
final class CertificateDirectory {
  private static final Duration CA_VALIDITY = Duration.ofDays(3650);

  private final CertificateFiles files;
  private final Duration validity;

  /// @param validity of the certificates that are issued to members and operators
  CertificateDirectory(Path directory, Duration validity) {
    this.files = new CertificateFiles(directory);
    this.validity = validity;
  }

  /// Whom a certificate identifies.
  enum Kind {
    MEMBER("a member (--members)"),
    OPERATOR("an operator (--operator)");

    private final String description;

    Kind(String description) {
      this.description = description;
    }

    static Kind of(X509Certificate certificate) {
      return KeyUsages.allowsServer(certificate) ? MEMBER : OPERATOR;
    }
  }

  /// A certificate in the directory, as `--json` prints it.
  ///
  /// @param certificate the path of its file
  /// @param key the path of its key's file
  /// @param new_ whether this run issued it. In JSON, the field is `new`
  record Certificate(String name, String certificate, String key, boolean new_, long expiresAtMs) {}

  /// A certificate and its key, which have not been written yet.
  private record Issued(String name, X509Certificate certificate, PrivateKey key) {}

  /// Returns the CA, generating it if it does not exist.
  Certificate ensureCa() throws IOException, GeneralSecurityException {
    Files.createDirectories(files.directory());
    return needsIssuing(MEMBERS_CA)
        ? write(issueCa(generateKeys()))
        : describe(MEMBERS_CA, /* isNew= */ false);
  }

  /// Returns the certificate with this name, issuing it if it does not exist.
  ///
  /// @param hosts empty except for a member
  Certificate ensureLeaf(Kind kind, String name, List<String> hosts)
      throws IOException, GeneralSecurityException {
    if (needsIssuing(name)) {
      return write(issueLeaf(name, subject(name), hosts));
    }
    X509Certificate existing = readLeaf(name);
    requireKind(kind, name, existing);
    requireHosts(hosts, name, existing);
    requireMatchingKey(name, existing);
    return describe(name, /* isNew= */ false);
  }

  private void requireKind(Kind requested, String name, X509Certificate existing) {
    Kind actual = Kind.of(existing);
    if (actual != requested) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s was issued to %s, not to %s. Choose another name, or delete it and its key and run this"
              + " command again. Any copy of it keeps its access until %s, unless you replace its CA.",
          files.certificate(name),
          actual.description,
          requested.description,
          existing.getNotAfter().toInstant());
    }
  }

  private void requireHosts(List<String> requested, String name, X509Certificate existing)
      throws GeneralSecurityException {
    List<String> actual = hostsOf(existing);
    for (String host : requested) {
      if (actual.stream().noneMatch(it -> CertificateAuthority.isSameHost(host, it))) {
        throw CERTIFICATE_UNUSABLE.fault(
            "%s is not valid for %s. Delete it and its key, and run this command again.",
            files.certificate(name), host);
      }
    }
  }

  /// Detects a renewal that was killed between its two files. A key that has been handed over to
  /// its holder, and so is absent or unreadable, is not checked.
  private void requireMatchingKey(String name, X509Certificate existing) {
    Path key = files.key(name);
    if (Files.isReadable(key) && !KeyPairs.holdsKeyFor(key, existing.getPublicKey())) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s does not match the certificate in %s. Run `pawl certs renew %s %s`.",
          key, files.certificate(name), files.directory(), name);
    }
  }

  /// Replaces certificates with ones that have the same names and kinds. The CA keeps its key, and
  /// is renewed first, because no leaf may outlive it. All leaves are issued before any is written,
  /// so that a refusal replaces no leaf's key.
  List<Certificate> renew(List<String> names) throws IOException, GeneralSecurityException {
    List<Certificate> renewed = new ArrayList<>();
    if (names.contains(MEMBERS_CA)) {
      renewed.add(write(issueCa(files.readCa().keys())));
    }
    List<Issued> leaves = new ArrayList<>();
    for (String leaf : Iterables.filter(names, name -> !name.equals(MEMBERS_CA))) {
      leaves.add(reissueLeaf(leaf));
    }
    for (Issued leaf : leaves) {
      renewed.add(write(leaf));
    }
    return renewed;
  }

  private Issued reissueLeaf(String name) throws IOException, GeneralSecurityException {
    boolean isCa = files.readCertificate(name).getBasicConstraints() >= 0;
    if (isCa) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s is the certificate of a CA. The only CA that can be renewed is %s, by that name.",
          files.certificate(name), MEMBERS_CA);
    }
    X509Certificate old = readLeaf(name);
    return issueLeaf(name, old.getSubjectX500Principal(), hostsOf(old));
  }

  private static Issued issueCa(KeyPair keys) throws IOException, GeneralSecurityException {
    X509Certificate certificate =
        new CertificateAuthority(subject(MEMBERS_CA), keys, Instant.now().plus(CA_VALIDITY))
            .selfSigned();
    return new Issued(MEMBERS_CA, certificate, keys.getPrivate());
  }

  private Issued issueLeaf(String name, X500Principal subject, List<String> hosts)
      throws IOException, GeneralSecurityException {
    CertificateAuthority issuer = files.readCa();
    if (issuer.expiry().isBefore(Instant.now())) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s has expired. Run `pawl certs renew %s %s` first.",
          files.certificate(MEMBERS_CA), files.directory(), MEMBERS_CA);
    }
    KeyPair keys = generateKeys();
    X509Certificate certificate = issuer.issue(subject, keys.getPublic(), hosts, validity);
    return new Issued(name, certificate, keys.getPrivate());
  }

  boolean contains(String name) {
    return Files.exists(files.certificate(name));
  }

  /// Whether a certificate must be issued. Throws if only its key exists, which issuing would
  /// overwrite.
  private boolean needsIssuing(String name) {
    if (!contains(name) && Files.exists(files.key(name))) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s exists, but %s does not. Restore the certificate, or move the key elsewhere.",
          files.key(name), files.certificate(name));
    }
    return !contains(name);
  }

  private Certificate describe(String name, boolean isNew)
      throws IOException, GeneralSecurityException {
    long expiry = files.readCertificate(name).getNotAfter().toInstant().toEpochMilli();
    return new Certificate(
        name, files.certificate(name).toString(), files.key(name).toString(), isNew, expiry);
  }

  /// Reads a leaf, and refuses one from another CA, whose holder must not gain access by a renewal.
  private X509Certificate readLeaf(String name) throws IOException, GeneralSecurityException {
    X509Certificate certificate = files.readCertificate(name);
    try {
      certificate.verify(files.readCertificate(MEMBERS_CA).getPublicKey());
      return certificate;
    } catch (GeneralSecurityException e) {
      throw CERTIFICATE_UNUSABLE.fault(
          e,
          "%s cannot be verified with %s. Move it and its key elsewhere.",
          files.certificate(name),
          files.certificate(MEMBERS_CA));
    }
  }

  private Certificate write(Issued issued) throws IOException, GeneralSecurityException {
    files.write(issued.name(), issued.certificate(), issued.key());
    return describe(issued.name(), /* isNew= */ true);
  }

  private static List<String> hostsOf(X509Certificate certificate) throws GeneralSecurityException {
    Collection<List<?>> names =
        requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
    return names.stream().map(typeAndValue -> typeAndValue.get(1).toString()).toList();
  }

  private static X500Principal subject(String name) {
    return new X500Principal("CN=" + name);
  }

  private static KeyPair generateKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }
}
