// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// An [SSLContext] that uses the latest [Credentials] for each new connection. A reload discards
/// the session cache, so that no session is resumed with the old certificates.
///
/// It allows TLS 1.3, and TLS 1.2 with forward secrecy. A client that has no certificate has
/// nothing to reload, and gets a plain context from [#trusting].
final class ReloadingContext extends SSLContextSpi {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  /// Resumption skips certificate validation, so sessions must be short-lived.
  private static final int SESSION_TIMEOUT_SECONDS = 300;

  private final Credentials credentials;

  // The JDK's context that is in use, and the identity from which it was created.
  private @Nullable SSLContext delegate;
  private @Nullable TlsIdentity delegateIdentity;

  private ReloadingContext(Credentials credentials) {
    this.credentials = credentials;
  }

  static SSLContext of(Credentials credentials) {
    ReloadingContext reloading = new ReloadingContext(credentials);
    SSLContext first = reloading.current();
    // The constructor is protected, so it takes a subclass to call it.
    return new SSLContext(reloading, first.getProvider(), first.getProtocol()) {};
  }

  /// Returns the JDK's context for the latest identity, and creates it if the identity has changed.
  private synchronized SSLContext current() {
    TlsIdentity latest = credentials.current();
    if (delegate == null || !latest.equals(delegateIdentity)) {
      delegate = createContext(latest, latest.trust());
      delegateIdentity = latest;
    }
    return delegate;
  }

  /// Returns a context without a client certificate.
  static SSLContext trusting(List<X509Certificate> authorities) {
    return createContext(null, new TrustedCas(authorities, TrustedCas.Admitted.ANY_PATH));
  }

  private static SSLContext createContext(@Nullable TlsIdentity identity, TrustedCas trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          identity == null ? null : keyManagers(identity),
          new TrustManager[] {new StrictTrustManager(trust)},
          null);
      context.getServerSessionContext().setSessionTimeout(SESSION_TIMEOUT_SECONDS);
      context.getClientSessionContext().setSessionTimeout(SESSION_TIMEOUT_SECONDS);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          "Cannot create a TLS context from the loaded certificates.", e);
    }
  }

  private static KeyManager[] keyManagers(TlsIdentity identity) throws GeneralSecurityException {
    char[] noPassword = {};
    KeyStore store = StrictTrustManager.emptyStore();
    store.setKeyEntry(
        "own", identity.key(), noPassword, identity.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, noPassword);
    return keys.getKeyManagers();
  }

  @Override
  protected SSLEngine engineCreateSSLEngine() {
    return newEngine(SSLContext::createSSLEngine);
  }

  @Override
  protected SSLEngine engineCreateSSLEngine(String host, int port) {
    return newEngine(latest -> latest.createSSLEngine(host, port));
  }

  private SSLEngine newEngine(Function<SSLContext, SSLEngine> factory) {
    // Comes first, so that a reload between these two lines is noticed as a change of the CAs.
    PeerTrust trust = credentials.newPeerTrust();
    SSLEngine engine = factory.apply(current());
    engine.setSSLParameters(restricted(engine.getSSLParameters()));
    return new RecheckingEngine(engine, trust);
  }

  private static SSLParameters restricted(SSLParameters parameters) {
    parameters.setProtocols(PROTOCOLS);
    parameters.setCipherSuites(
        Arrays.stream(parameters.getCipherSuites())
            .filter(ReloadingContext::isStrong)
            .toArray(String[]::new));
    return parameters;
  }

  /// Accepts all TLS 1.3 cipher suites, and the TLS 1.2 suites that HTTP/2 permits.
  private static boolean isStrong(String suite) {
    return suite.startsWith("TLS_AES_")
        || suite.startsWith("TLS_CHACHA20_")
        || (suite.startsWith("TLS_ECDHE_")
            && (suite.contains("_GCM_") || suite.contains("_CHACHA20_")));
  }

  @Override
  protected SSLParameters engineGetDefaultSSLParameters() {
    return restricted(current().getDefaultSSLParameters());
  }

  @Override
  protected SSLParameters engineGetSupportedSSLParameters() {
    return restricted(current().getSupportedSSLParameters());
  }

  @Override
  protected SSLSessionContext engineGetServerSessionContext() {
    return current().getServerSessionContext();
  }

  @Override
  protected SSLSessionContext engineGetClientSessionContext() {
    return current().getClientSessionContext();
  }

  @Override
  protected SSLSocketFactory engineGetSocketFactory() {
    throw new UnsupportedOperationException("Only SSLEngine connections are supported.");
  }

  @Override
  protected SSLServerSocketFactory engineGetServerSocketFactory() {
    throw new UnsupportedOperationException("Only SSLEngine connections are supported.");
  }

  @Override
  protected void engineInit(
      KeyManager @Nullable [] keys,
      TrustManager @Nullable [] trust,
      @Nullable SecureRandom random) {
    throw new IllegalStateException("This context is already initialized.");
  }
}
