// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// Self-signed certificates, with a trust manager that pins the certificate of each member.
final class PinnedCertificates {
  /// The suffix of a member's second certificate, which is valid for one day instead of ninety.
  static final String SHORT_LIVED = "-short-lived";

  /// Expired yesterday. Pinning ignores validity, so it still passes the handshake.
  static final String EXPIRED = "expired";

  /// Every handshake loads stores, and PKCS #12 would run a slow key derivation each time.
  private static final String STORE_TYPE = "JKS";

  private static final String PASSWORD = "password";

  private final Path directory;

  private PinnedCertificates(Path directory) {
    this.directory = directory;
  }

  static PinnedCertificates create(Path directory, String... names)
      throws IOException, InterruptedException {
    for (String name : names) {
      Process keytool =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                  "-J-XX:TieredStopAtLevel=1",
                  "-genkeypair",
                  "-alias",
                  name,
                  "-dname",
                  "CN=" + name.replace(SHORT_LIVED, ""),
                  "-startdate",
                  name.equals(EXPIRED) ? "-91d" : "+0d",
                  "-validity",
                  name.endsWith(SHORT_LIVED) ? "1" : "90",
                  "-keyalg",
                  "EC",
                  "-keystore",
                  directory.resolve(name).toString(),
                  "-storetype",
                  STORE_TYPE,
                  "-keypass",
                  PASSWORD,
                  "-storepass",
                  PASSWORD)
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("output").toFile())
              .start();
      assertThat(keytool.waitFor()).as(Files.readString(directory.resolve("output"))).isZero();
    }
    return new PinnedCertificates(directory);
  }

  private KeyStore store(String name) throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(STORE_TYPE);
    try (InputStream in = Files.newInputStream(directory.resolve(name))) {
      store.load(in, PASSWORD.toCharArray());
    }
    return store;
  }

  /// Returns a context for mutual TLS.
  ///
  /// @param owner the name of the certificate to present
  /// @param members member names by port
  SSLContext context(String owner, Map<Integer, String> members)
      throws GeneralSecurityException, IOException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {keyManager(owner)}, new TrustManager[] {trustManager(members)}, null);
    return context;
  }

  KeyManager keyManager(String owner) throws GeneralSecurityException, IOException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store(owner), PASSWORD.toCharArray());
    return keys.getKeyManagers()[0];
  }

  TrustManager trustManager(Map<Integer, String> members) {
    return new PinningTrustManager(members);
  }

  private final class PinningTrustManager extends X509ExtendedTrustManager {
    private final Map<Integer, String> members;

    PinningTrustManager(Map<Integer, String> members) {
      this.members = members;
    }

    private void require(boolean isTrusted) throws CertificateException {
      if (!isTrusted) {
        throw new CertificateException("Certificate does not belong to a member.");
      }
    }

    private boolean matches(String name, X509Certificate[] chain) throws CertificateException {
      try {
        return chain[0].equals(store(name).getCertificate(name))
            || chain[0].equals(store(name + SHORT_LIVED).getCertificate(name + SHORT_LIVED));
      } catch (GeneralSecurityException | IOException e) {
        throw new CertificateException(e);
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      boolean isMember = false;
      for (String name : members.values()) {
        isMember |= matches(name, chain);
      }
      require(isMember);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      String expected = members.get(engine.getPeerPort());
      require(expected != null && matches(expected, chain));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
      throw new AssertionError("gRPC should call the SSLEngine overload.");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
      throw new AssertionError("gRPC should call the SSLEngine overload.");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
      throw new AssertionError("gRPC should call the SSLEngine overload.");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
      throw new AssertionError("gRPC should call the SSLEngine overload.");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
