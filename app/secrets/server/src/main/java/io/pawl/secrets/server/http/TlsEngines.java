// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import com.google.common.base.Throwables;
import com.google.common.base.Ticker;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateCompressionConfig;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.PeerTrust;
import io.pawl.core.internal.protocol.tls.TlsIdentity;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the TLS engines of the client port: BoringSSL's if possible, and otherwise the JDK's (ADR
 * 0077). Both follow the rules of {@link Credentials#context}. Thread-safe.
 */
final class TlsEngines implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TlsEngines.class);

  /** The JDK's limit on a handshake message. */
  private static final int MAX_CHAIN_BYTES = 32 << 10;

  private static final Set<Integer> CURVE_BITS = Set.of(256, 384);
  private static final int MAX_RSA_BITS = 8192;

  private final Credentials credentials;
  private final Ticker ticker;
  private final SSLContext jdk;
  private final Duration sessionTimeout;

  private TlsIdentity identity;
  private @Nullable SslContext boringSsl;
  private long createdNanos;

  TlsEngines(Credentials credentials, Ticker ticker) {
    this.credentials = credentials;
    this.ticker = ticker;
    this.jdk = credentials.context();
    this.sessionTimeout = Duration.ofSeconds(jdk.getServerSessionContext().getSessionTimeout());
    this.identity = credentials.current();
    chooseProvider();
  }

  /** Returns an engine for the latest certificates. The caller must release it. */
  synchronized SSLEngine create(ByteBufAllocator allocator) {
    TlsIdentity latest = credentials.current();
    if (!latest.equals(identity)) {
      identity = latest;
      chooseProvider();
    } else if (boringSsl != null && ticker.read() - createdNanos >= sessionTimeout.toNanos()) {
      // Expire TLS 1.3 tickets by replacing the context, because BoringSSL ignores their timeout.
      renewContext();
    }
    SSLEngine engine = boringSsl == null ? jdk.createSSLEngine() : boringSsl.newEngine(allocator);
    engine.setUseClientMode(false);
    engine.setWantClientAuth(true);
    return engine;
  }

  /** BoringSSL's engines cannot be wrapped, so their owner must check the peer again. */
  PeerTrust newPeerTrust() {
    return credentials.newPeerTrust();
  }

  private void chooseProvider() {
    fallbackReason().ifPresentOrElse(this::fallBack, this::renewContext);
    if (boringSsl != null) {
      LOG.info(
          "The client port uses BoringSSL. Client certificates need RSA, P-256 or P-384 keys.");
    }
  }

  /** Why BoringSSL cannot be used, if so. Assumes that clients have the same key types as CAs. */
  private Optional<String> fallbackReason() {
    if (!OpenSsl.isAvailable()) {
      return Optional.of("is not available: " + OpenSsl.unavailabilityCause());
    }
    return Stream.concat(identity.chain().stream(), identity.authorities().stream())
        .filter(certificate -> !isSupported(certificate.getPublicKey()))
        .findFirst()
        .map(certificate -> "does not support the key of " + certificate.getSubjectX500Principal());
  }

  private static boolean isSupported(PublicKey key) {
    if (key instanceof ECPublicKey ec) {
      return CURVE_BITS.contains(ec.getParams().getOrder().bitLength());
    }
    return key instanceof RSAPublicKey rsa
        && rsa.getAlgorithm().equals("RSA")
        && rsa.getModulus().bitLength() <= MAX_RSA_BITS;
  }

  private void fallBack(String reason) {
    LOG.warn("The client port uses the JDK's TLS, because BoringSSL {}.", reason);
    replaceContext(null);
  }

  private void renewContext() {
    try {
      replaceContext(newContext());
    } catch (SSLException e) {
      fallBack("cannot be configured: " + Throwables.getRootCause(e));
    }
  }

  private SslContext newContext() throws SSLException {
    SSLParameters allowed = jdk.getDefaultSSLParameters();
    SslContext context =
        SslContextBuilder.forServer(identity.key(), identity.chain())
            .sslProvider(SslProvider.OPENSSL_REFCNT)
            // The default, PKCS#12, would spend time on the event loop to encrypt the key.
            .keyStoreType("JKS")
            .trustManager(Credentials.trustManager(identity))
            .protocols(allowed.getProtocols())
            .ciphers(List.of(allowed.getCipherSuites()))
            .sessionTimeout(sessionTimeout.toSeconds())
            .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, MAX_CHAIN_BYTES)
            // Disable compression, or a chain could take more memory than is charged for it.
            .option(
                OpenSslContextOption.CERTIFICATE_COMPRESSION_ALGORITHMS,
                OpenSslCertificateCompressionConfig.newBuilder().build())
            .build();
    // Resume sessions with tickets instead of a cache, so that closed connections hold no memory.
    OpenSslSessionContext sessions = (OpenSslSessionContext) context.sessionContext();
    sessions.setSessionCacheEnabled(false);
    sessions.setTicketKeys();
    return context;
  }

  /** The previous context is freed along with the last of its engines. */
  private void replaceContext(@Nullable SslContext next) {
    ReferenceCountUtil.release(boringSsl);
    boringSsl = next;
    createdNanos = ticker.read();
  }

  @Override
  public synchronized void close() {
    replaceContext(null);
  }
}
