// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.certs;

import static io.pawl.domain.fault.RequestError.CERTIFICATE_UNUSABLE;
import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.pawl.core.internal.protocol.tls.KeyPairs;
import io.pawl.core.internal.protocol.tls.KeyUsages;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/// A directory with the members' CA and the certificates that it has issued, as `NAME.pem` and
/// `NAME.key`. The CA's key is in `members-ca.p12`. Other files are left alone.
final class CertificateDirectory {
  /// The name of the CA that issues the certificates of members and of operators.
  static final String MEMBERS_CA = "members-ca";

  private static final Duration CA_VALIDITY = Duration.ofDays(3650);

  /// A placeholder that PKCS#12 requires. The key is protected by file permissions instead.
  private static final String PASSWORD = "changeit";

  private final Path directory;
  private final Duration validity;

  /// @param validity of the certificates that are issued to members and operators
  CertificateDirectory(Path directory, Duration validity) {
    this.directory = directory;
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

  /// A certificate in the directory.
  ///
  /// @param new_ whether this run issued it
  record Certificate(String name, String certificate, String key, boolean new_, long expiresAtMs) {}

  /// A certificate and the content of its key file, which have not been written yet.
  private record Issued(String name, X509Certificate certificate, Bytes key) {}

  /// Returns the CA, generating it if it does not exist.
  Certificate ca() throws IOException, GeneralSecurityException {
    Files.createDirectories(directory);
    return isMissing(MEMBERS_CA)
        ? write(issueCa(generateKeys()))
        : describe(MEMBERS_CA, /* isNew= */ false);
  }

  /// Returns the certificate with this name, issuing it if it does not exist.
  ///
  /// @param hosts empty except for a member
  Certificate issue(Kind kind, String name, List<String> hosts)
      throws IOException, GeneralSecurityException {
    if (isMissing(name)) {
      return write(issueLeaf(name, subject(name), hosts));
    }
    X509Certificate existing = readIssued(name);
    requireKind(kind, name, existing);
    var covered = Lists.transform(hostsOf(existing), CertificateAuthority::encode);
    for (String host : hosts) {
      if (!covered.contains(CertificateAuthority.encode(host))) {
        throw CERTIFICATE_UNUSABLE.fault(
            "%s is not valid for %s. Delete it and its key, and run this command again.",
            certificateFile(name), host);
      }
    }
    requireMatchingKey(name, existing);
    return describe(name, /* isNew= */ false);
  }

  /// Detects a renewal that was killed between its two files. A key that has been handed over to
  /// its holder, and so is absent or unreadable, is not checked.
  private void requireMatchingKey(String name, X509Certificate existing) {
    Path key = keyFile(name);
    if (Files.isReadable(key) && !KeyPairs.holdsKeyFor(key, existing.getPublicKey())) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s does not match the certificate in %s. Run `pawl certs renew %s %s`.",
          key, certificateFile(name), directory, name);
    }
  }

  private void requireKind(Kind requested, String name, X509Certificate existing) {
    Kind actual = Kind.of(existing);
    if (actual != requested) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s was issued to %s, not to %s. Choose another name, or delete it and its key and run this"
              + " command again. Any copy of it keeps its access until %s, unless you replace its CA.",
          certificateFile(name),
          actual.description,
          requested.description,
          existing.getNotAfter().toInstant());
    }
  }

  /// Replaces certificates with ones that have the same names and kinds. The CA comes first,
  /// because it limits the others' validity, and keeps its key. No other key is replaced until all
  /// are issued.
  List<Certificate> renew(List<String> names) throws IOException, GeneralSecurityException {
    List<Certificate> renewed = new ArrayList<>();
    if (names.contains(MEMBERS_CA)) {
      renewed.add(write(issueCa(authority().keys())));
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
    if (read(name).getBasicConstraints() >= 0) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s is the certificate of a CA. The only CA that can be renewed is %s, by that name.",
          certificateFile(name), MEMBERS_CA);
    }
    X509Certificate old = readIssued(name);
    return issueLeaf(name, old.getSubjectX500Principal(), hostsOf(old));
  }

  private static Issued issueCa(KeyPair keys) throws IOException, GeneralSecurityException {
    X509Certificate certificate =
        new CertificateAuthority(subject(MEMBERS_CA), keys, Instant.now().plus(CA_VALIDITY))
            .selfSigned();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        MEMBERS_CA, keys.getPrivate(), PASSWORD.toCharArray(), new X509Certificate[] {certificate});
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    store.store(key, PASSWORD.toCharArray());
    return new Issued(MEMBERS_CA, certificate, Bytes.wrap(key.toByteArray()));
  }

  private Issued issueLeaf(String name, X500Principal subject, List<String> hosts)
      throws IOException, GeneralSecurityException {
    CertificateAuthority issuer = authority();
    if (issuer.expiry().isBefore(Instant.now())) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s has expired. Run `pawl certs renew %s %s` first.",
          certificateFile(MEMBERS_CA), directory, MEMBERS_CA);
    }
    KeyPair keys = generateKeys();
    X509Certificate certificate = issuer.issue(subject, keys.getPublic(), hosts, validity);
    return new Issued(name, certificate, pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
  }

  boolean contains(String name) {
    return Files.exists(certificateFile(name));
  }

  /// Refuses a key without a certificate, which issuing one would overwrite.
  private boolean isMissing(String name) {
    if (!contains(name) && Files.exists(keyFile(name))) {
      throw CERTIFICATE_UNUSABLE.fault(
          "%s exists, but %s does not. Restore the certificate, or move the key elsewhere.",
          keyFile(name), certificateFile(name));
    }
    return !contains(name);
  }

  private Certificate describe(String name, boolean isNew)
      throws IOException, GeneralSecurityException {
    long expiry = read(name).getNotAfter().toInstant().toEpochMilli();
    return new Certificate(
        name, certificateFile(name).toString(), keyFile(name).toString(), isNew, expiry);
  }

  private CertificateAuthority authority() throws IOException, GeneralSecurityException {
    X509Certificate certificate = read(MEMBERS_CA);
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(keyFile(MEMBERS_CA))) {
      store.load(in, PASSWORD.toCharArray());
    }
    return new CertificateAuthority(
        certificate.getSubjectX500Principal(),
        new KeyPair(
            certificate.getPublicKey(),
            (PrivateKey) store.getKey(MEMBERS_CA, PASSWORD.toCharArray())),
        certificate.getNotAfter().toInstant());
  }

  /// Refuses a certificate from another CA, whose holder must not gain access through a renewal.
  private X509Certificate readIssued(String name) throws IOException, GeneralSecurityException {
    X509Certificate certificate = read(name);
    try {
      certificate.verify(read(MEMBERS_CA).getPublicKey());
      return certificate;
    } catch (GeneralSecurityException e) {
      throw CERTIFICATE_UNUSABLE.fault(
          e,
          "%s cannot be verified with %s. Move it and its key elsewhere.",
          certificateFile(name),
          certificateFile(MEMBERS_CA));
    }
  }

  private X509Certificate read(String name) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(certificateFile(name))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private Certificate write(Issued issued) throws IOException, GeneralSecurityException {
    DurableFile.replacePrivately(keyFile(issued.name()), issued.key());
    DurableFile.replace(
        certificateFile(issued.name()), pem("CERTIFICATE", issued.certificate().getEncoded()));
    return describe(issued.name(), /* isNew= */ true);
  }

  private Path certificateFile(String name) {
    return directory.resolve(name + ".pem");
  }

  private Path keyFile(String name) {
    return directory.resolve(name + (name.equals(MEMBERS_CA) ? ".p12" : ".key"));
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

  private static Bytes pem(String label, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(label, content));
    }
    return Bytes.utf8(text.toString());
  }
}
