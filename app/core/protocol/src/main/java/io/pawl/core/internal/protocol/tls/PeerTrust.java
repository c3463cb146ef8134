// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;

/// Whether the peer of one connection is still trusted. TLS checks that only in the handshake, so
/// the connection would otherwise outlive the removal of its CA. Thread-safe.
final class PeerTrust {
  /// The JDK's name for the key exchange of TLS 1.3, which needs only a signature.
  private static final String ANY_KEY_EXCHANGE = "UNKNOWN";

  private final Supplier<TlsIdentity> lastLoaded;

  /// The identity whose CAs last accepted the peer, or will be asked in the handshake.
  private volatile TlsIdentity verifiedWith;

  PeerTrust(Supplier<TlsIdentity> lastLoaded) {
    this.lastLoaded = lastLoaded;
    this.verifiedWith = lastLoaded.get();
  }

  /// Verifies the peer's certificate again if the CAs have changed. It reads no file, so it is
  /// cheap enough for every TLS record. A peer that has yet to send its certificate is verified at
  /// a later call.
  void check(SSLEngine engine) throws SSLException {
    TlsIdentity latest = lastLoaded.get();
    if (latest.trust().equals(verifiedWith.trust())) {
      return;
    }
    Optional<X509Certificate[]> chain = chainOf(engine.getSession());
    if (chain.isPresent()) {
      if (!isTrustedBy(latest, chain.get(), engine.getUseClientMode())) {
        throw new SSLException("The CAs have changed, and the peer is no longer trusted.");
      }
      verifiedWith = latest;
    }
  }

  /// The peer's certificates, or empty if it has not sent any.
  static Optional<X509Certificate[]> chainOf(SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      return Optional.of(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
    } catch (SSLPeerUnverifiedException _) {
      return Optional.empty();
    }
  }

  /// Returns whether an identity's CAs accept a peer's chain. It does not check a host name.
  ///
  /// @param isServer whether the peer is the server of its connection
  static boolean isTrustedBy(TlsIdentity identity, X509Certificate[] chain, boolean isServer) {
    try {
      X509TrustManager validator =
          StrictTrustManager.admitAndGetValidator(identity.trust(), chain[0]);
      if (isServer) {
        validator.checkServerTrusted(chain, ANY_KEY_EXCHANGE);
      } else {
        validator.checkClientTrusted(chain, ANY_KEY_EXCHANGE);
      }
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }
}
