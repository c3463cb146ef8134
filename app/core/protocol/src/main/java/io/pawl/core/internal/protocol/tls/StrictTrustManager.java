// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.base.Throwables;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// A trust manager that is stricter than the JDK's. A peer's certificate must be of a kind that the
/// [TrustedCas] admit, and a client's must have exactly one common name.
///
/// A server's certificate must be valid for server authentication and list the host as a subject
/// alternative name, which keeps clients from impersonating servers. The common name identifies a
/// member or an operator, and is never matched against the host.
final class StrictTrustManager extends X509ExtendedTrustManager {
  private static final String ENGINES_ONLY = "Only SSLEngine connections are supported.";

  /// The type of a DNS name in [X509Certificate#getSubjectAlternativeNames].
  private static final Integer DNS_NAME = 2;

  private final TrustedCas trust;

  StrictTrustManager(TrustedCas trust) {
    this.trust = trust;
  }

  /// Checks that a peer's certificate is of an admitted kind. Then returns the JDK's trust manager,
  /// with which the caller must validate the path to a CA.
  static X509ExtendedTrustManager admitAndGetValidator(TrustedCas trust, X509Certificate leaf)
      throws CertificateException {
    trust.checkAdmitted(leaf);
    try {
      KeyStore trusted = emptyStore();
      for (X509Certificate anchor : trust.certificates()) {
        trusted.setCertificateEntry("ca-" + trusted.size(), anchor);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(trusted);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new CertificateException("Cannot load the trusted CAs.", e);
    }
  }

  /// Returns an empty key store. It uses JKS because PKCS#12 encryption is slow, and pointless for
  /// an in-memory store.
  static KeyStore emptyStore() throws GeneralSecurityException {
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      return store;
    } catch (IOException e) {
      throw new KeyManagementException(e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    X509ExtendedTrustManager delegate = admitAndGetValidator(trust, chain[0]);
    checkPath(() -> delegate.checkClientTrusted(chain, authType));
    if (TlsIdentity.commonName(chain[0]).isEmpty()) {
      throw new CertificateException("The certificate must have exactly one common name (CN).");
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    X509ExtendedTrustManager delegate = admitAndGetValidator(trust, chain[0]);
    checkPath(() -> delegate.checkServerTrusted(chain, authType));
    if (!isIpAddress(engine.getPeerHost()) && !hasDnsName(chain[0])) {
      // The JDK would fall back to the common name.
      throw new CertificateException("The certificate has no DNS subject alternative name.");
    }
    // Unlike the call above, this also verifies the hostname if the engine enables endpoint
    // identification, as HTTP clients do.
    delegate.checkServerTrusted(chain, authType, engine);
  }

  private static boolean isIpAddress(String host) {
    return InetAddresses.isInetAddress(host) || InetAddresses.isUriInetAddress(host);
  }

  private static boolean hasDnsName(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names != null && names.stream().anyMatch(name -> name.get(0).equals(DNS_NAME));
  }

  private interface Check {
    void run() throws CertificateException;
  }

  /// Runs a certificate path check, and replaces the JDK's message with an actionable one.
  private static void checkPath(Check check) throws CertificateException {
    try {
      check.run();
    } catch (CertificateException e) {
      String reason =
          switch (Throwables.getRootCause(e)) {
            case CertPathBuilderException _ -> "The certificate is not signed by a trusted CA.";
            case CertificateExpiredException _ -> "The certificate has expired.";
            case Throwable other -> other.getMessage();
          };
      throw new CertificateException(reason, e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType) {
    throw new UnsupportedOperationException(ENGINES_ONLY);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {
    throw new UnsupportedOperationException(ENGINES_ONLY);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType) {
    throw new UnsupportedOperationException(ENGINES_ONLY);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {
    throw new UnsupportedOperationException(ENGINES_ONLY);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return trust.certificates().stream().distinct().toArray(X509Certificate[]::new);
  }
}
