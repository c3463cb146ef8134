// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.certs;

import io.pawl.app.api.error.RequestError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A directory of certificates issued with the JDK's {@code keytool}. A certificate and its key are
 * stored as {@code NAME.pem} and {@code NAME.key}, or as {@code NAME.pem} and {@code NAME.p12} for
 * a CA.
 */
record CertificateDirectory(Path directory) {
  /** The name of the CA that issues client certificates. */
  static final String CLIENTS_CA = "ca";

  /** The name of the CA that issues member certificates. */
  static final String MEMBERS_CA = "members-ca";

  private static final String KEYSTORE_SUFFIX = ".p12";

  /** A placeholder that keytool requires. The key is protected by file permissions instead. */
  private static final String PASSWORD = "changeit";

  /** Generates a P-256 key pair. The certificate is backdated an hour to allow for clock skew. */
  private static final String KEYTOOL_OPTIONS =
      "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -groupname secp256r1 -startdate -1H"
          + " -storetype PKCS12 -storepass %s -alias %s -dname CN=%s %s -keystore";

  /**
   * A certificate in the directory.
   *
   * @param new_ whether this run issued it
   */
  record Certificate(String name, String certificate, String key, boolean new_, long expiresAtMs) {}

  /** Returns the CA with this name, generating it if it does not exist. */
  Certificate ca(String name) throws IOException {
    Files.createDirectories(directory);
    return issue(
        name,
        name,
        name + KEYSTORE_SUFFIX,
        "-validity 3650 -ext bc:c=ca:true,pathlen:0 -ext ku:c=keyCertSign");
  }

  /**
   * Returns the certificate with this name, issuing it if it does not exist.
   *
   * @param ca the name of the issuing CA
   * @param extensions keytool {@code -ext} options
   */
  Certificate issue(String ca, String name, String extensions) throws IOException {
    return issue(
        ca,
        name,
        name + ".key",
        "-validity 365 -signer %s -ext ku:c=digitalSignature %s".formatted(ca, extensions));
  }

  private Certificate issue(String ca, String name, String key, String options) throws IOException {
    Path file = directory.resolve(name + ".pem");
    Path keyFile = directory.resolve(key);
    boolean isNew = !Files.exists(file);
    if (isNew && Files.exists(keyFile)) {
      throw RequestError.CERTIFICATE_UNUSABLE.fault(
          "%s exists, but %s does not. Restore the certificate, or move the key elsewhere.",
          keyFile, file);
    }
    try {
      if (isNew) {
        generate(ca, name, key, options);
      }
      X509Certificate issued = read(file);
      issued.verify(read(directory.resolve(ca + ".pem")).getPublicKey());
      Instant expiry = issued.getNotAfter().toInstant();
      return new Certificate(
          name, file.toString(), keyFile.toString(), isNew, expiry.toEpochMilli());
    } catch (GeneralSecurityException e) {
      throw RequestError.CERTIFICATE_UNUSABLE.fault(
          e,
          "%s cannot be verified with %s.pem in the same directory. Move it and its key elsewhere.",
          file,
          ca);
    }
  }

  private static X509Certificate read(Path file) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  /**
   * Runs keytool on a temporary copy of the CA's keystore, because keytool adds the new key to the
   * keystore that it signs with.
   */
  private void generate(String ca, String name, String key, String options)
      throws IOException, GeneralSecurityException {
    Path tempDirectory = Files.createTempDirectory("pawl-certs-");
    Path store = tempDirectory.resolve("store");
    try {
      if (!name.equals(ca)) {
        Files.copy(directory.resolve(ca + KEYSTORE_SUFFIX), store);
      }
      keytool(KEYTOOL_OPTIONS.formatted(PASSWORD, name, name, options), store);
      KeyStore keyStore = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
      Bytes secret =
          name.equals(ca)
              ? Bytes.wrap(Files.readAllBytes(store))
              : pem("PRIVATE KEY", keyStore.getKey(name, PASSWORD.toCharArray()).getEncoded());
      DurableFile.replacePrivately(directory.resolve(key), secret);
      DurableFile.replace(
          directory.resolve(name + ".pem"),
          pem("CERTIFICATE", keyStore.getCertificate(name).getEncoded()));
    } finally {
      Files.deleteIfExists(store);
      Files.delete(tempDirectory);
    }
  }

  private void keytool(String options, Path store) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of(options.split(" ", -1)));
    command.add(store.toString());
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (keytool.onExit().join().exitValue() != 0) {
      throw RequestError.CERTIFICATE_UNUSABLE.fault(
          "keytool failed for %s: %s", directory, output.strip());
    }
  }

  private static Bytes pem(String kind, byte[] content) {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return Bytes.utf8("-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind, base64));
  }
}
