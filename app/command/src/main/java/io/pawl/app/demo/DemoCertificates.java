// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The certificates of the demo's members and of its operator. A node serves an operator only over
/// TLS.
///
/// A real cluster gets its certificates from `pawl certs generate`. That command needs Bouncy
/// Castle, which is not on the class path of a process that runs a node, so the demo uses the JDK's
/// `keytool`. Each certificate is self-signed, and the CA file lists them all.
record DemoCertificates(Path directory) {
  static final String OPERATOR = "operator";

  /// A placeholder that PKCS#12 requires. Only its owner can enter the demo's directory.
  private static final String PASSWORD = "changeit";

  Path certificate(String name) {
    return directory.resolve(name + ".pem");
  }

  Path key(String name) {
    return directory.resolve(name + ".key");
  }

  Path ca() {
    return directory.resolve("members-ca.pem");
  }

  /// Writes the files of these members and of the operator.
  void generate(List<String> members) throws IOException {
    Files.createDirectory(directory);
    // Each keytool starts a JVM, so run them in parallel.
    Map<String, Process> keytools = new LinkedHashMap<>();
    for (String member : members) {
      keytools.put(member, startKeytool(member, "serverAuth,clientAuth"));
    }
    keytools.put(OPERATOR, startKeytool(OPERATOR, "clientAuth"));

    StringBuilder trusted = new StringBuilder();
    for (Map.Entry<String, Process> keytool : keytools.entrySet()) {
      awaitSuccess(keytool.getValue());
      convertToPem(keytool.getKey());
      trusted.append(Files.readString(certificate(keytool.getKey())));
    }
    Files.writeString(ca(), trusted);
  }

  private Process startKeytool(String name, String usages) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-genkeypair",
            "-keyalg",
            "EC",
            "-alias",
            name,
            "-dname",
            "CN=" + name,
            "-ext",
            "SubjectAlternativeName=IP:127.0.0.1",
            "-ext",
            "ExtendedKeyUsage=" + usages,
            "-keystore",
            keyStore(name).toString(),
            "-storepass",
            PASSWORD)
        .redirectErrorStream(true)
        .start();
  }

  private static void awaitSuccess(Process keytool) throws IOException {
    String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
    checkState(keytool.onExit().join().exitValue() == 0, "keytool failed: %s", output);
  }

  private void convertToPem(String name) throws IOException {
    char[] password = PASSWORD.toCharArray();
    try {
      KeyStore store = KeyStore.getInstance(keyStore(name).toFile(), password);
      DurableFile.replacePrivately(
          key(name), pem("PRIVATE KEY", store.getKey(name, password).getEncoded()));
      DurableFile.replace(
          certificate(name), pem("CERTIFICATE", store.getCertificate(name).getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot read the key store that keytool wrote.", e);
    }
  }

  private Path keyStore(String name) {
    return directory.resolve(name + ".p12");
  }

  private static Bytes pem(String label, byte[] content) {
    return Bytes.utf8(
        "-----BEGIN %s-----\n%s\n-----END %s-----\n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(content), label));
  }
}
