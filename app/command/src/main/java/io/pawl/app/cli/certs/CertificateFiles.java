// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.certs;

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
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/// Reads and writes the files of certificates and their private keys.
///
/// ```
/// members-ca.pem   the CA's certificate
/// members-ca.p12   the CA's key, in a PKCS#12 key store
/// NAME.pem         the certificate of a member or an operator
/// NAME.key         its key, in PEM
/// ```
record CertificateFiles(Path directory) {
  /// The name of the CA that issues the certificates of members and of operators.
  static final String MEMBERS_CA = "members-ca";

  /// A placeholder that PKCS#12 requires. The key is protected by file permissions instead.
  private static final String PASSWORD = "changeit";

  Path certificate(String name) {
    return directory.resolve(name + ".pem");
  }

  Path key(String name) {
    return directory.resolve(name + (name.equals(MEMBERS_CA) ? ".p12" : ".key"));
  }

  X509Certificate readCertificate(String name) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(certificate(name))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  CertificateAuthority readCa() throws IOException, GeneralSecurityException {
    X509Certificate certificate = readCertificate(MEMBERS_CA);
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(key(MEMBERS_CA))) {
      store.load(in, PASSWORD.toCharArray());
    }
    PrivateKey key = (PrivateKey) store.getKey(MEMBERS_CA, PASSWORD.toCharArray());
    return new CertificateAuthority(
        certificate.getSubjectX500Principal(),
        new KeyPair(certificate.getPublicKey(), key),
        certificate.getNotAfter().toInstant());
  }

  /// Replaces the key's file, and then the certificate's. A crash in between leaves two files that
  /// do not match.
  void write(String name, X509Certificate certificate, PrivateKey key)
      throws IOException, GeneralSecurityException {
    DurableFile.replacePrivately(
        key(name),
        name.equals(MEMBERS_CA)
            ? keyStoreOfCa(certificate, key)
            : pem("PRIVATE KEY", key.getEncoded()));
    DurableFile.replace(certificate(name), pem("CERTIFICATE", certificate.getEncoded()));
  }

  private static Bytes keyStoreOfCa(X509Certificate certificate, PrivateKey key)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(/* stream= */ null, /* password= */ null);
    store.setKeyEntry(MEMBERS_CA, key, PASSWORD.toCharArray(), new X509Certificate[] {certificate});
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    store.store(out, PASSWORD.toCharArray());
    return Bytes.wrap(out.toByteArray());
  }

  private static Bytes pem(String label, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(label, content));
    }
    return Bytes.utf8(text.toString());
  }
}
