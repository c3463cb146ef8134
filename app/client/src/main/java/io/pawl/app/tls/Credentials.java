// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.tls;

import com.google.common.hash.HashCode;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.writer.NodeName;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The certificate of this process, and the CAs that it trusts. New connections use the files as
 * they are at that moment, so certificates can be renewed without a restart. Thread-safe.
 */
public final class Credentials {
  private static final System.Logger LOG = System.getLogger(Credentials.class.getName());
  private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TlsFiles files;
  private HashCode fingerprint;
  private long checkedNanoTime = System.nanoTime();
  private volatile Identity identity;

  private Credentials(TlsFiles files) {
    this.files = files;
    this.fingerprint = Identity.fingerprint(files);
    this.identity = Identity.read(files);
  }

  /**
   * Reads the files.
   *
   * @throws Fault {@code CERTIFICATE_UNUSABLE}, with the file and the reason
   */
  public static Credentials of(TlsFiles files) {
    return new Credentials(files);
  }

  /** The name in the certificate. */
  public NodeName name() {
    return current().name();
  }

  /** When the certificate, or another one of its chain, expires. */
  public Instant expiry() {
    return current().expiry();
  }

  /**
   * For HTTP. A server accepts clients with one CN, because their permissions depend on it. A
   * client accepts servers whose certificate names the host in the URL, see {@link HostTrust}.
   */
  public SSLContext context() {
    return ReloadingContext.of(this);
  }

  /**
   * For a client without a certificate of its own, which needs a token.
   *
   * @param ca the CA of the servers
   */
  public static SSLContext trusting(Path ca) {
    return ReloadingContext.trusting(Identity.certificates(ca));
  }

  /** Whether a trusted CA has signed the certificate of the other side. */
  public boolean accepts(SSLSession session) {
    try {
      X509Certificate[] chain =
          Arrays.stream(session.getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
      ReloadingContext.authorities(current().authorities())
          .checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      return true;
    } catch (SSLPeerUnverifiedException | GeneralSecurityException e) {
      return false;
    }
  }

  /** Whether both trust a CA. */
  public boolean shareAuthority(Credentials other) {
    return !Collections.disjoint(current().authorities(), other.current().authorities());
  }

  /** The name in the certificate of the other side; empty if it has none. */
  public static Optional<NodeName> nameOfPeer(SSLSession session) {
    try {
      return session.getPeerCertificates()[0] instanceof X509Certificate certificate
          ? Identity.nameIn(certificate)
          : Optional.empty();
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  /** When the first certificate in the chain of the other side expires; empty if it has none. */
  public static Optional<Instant> expiryOfPeer(SSLSession session) {
    try {
      return Arrays.stream(session.getPeerCertificates())
          .map(certificate -> ((X509Certificate) certificate).getNotAfter().toInstant())
          .min(Comparator.naturalOrder());
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  /**
   * Reads the files again if they have changed, at most once a second. While they cannot be used,
   * for example because only one of them is new, the last ones remain in use.
   */
  synchronized Identity current() {
    if (System.nanoTime() - checkedNanoTime >= CHECK_NANOS) {
      checkedNanoTime = System.nanoTime();
      reload();
    }
    return identity;
  }

  private void reload() {
    try {
      HashCode now = Identity.fingerprint(files);
      if (!now.equals(fingerprint)) {
        fingerprint = now;
        identity = Identity.read(files);
        LOG.log(
            Level.INFO,
            "New connections use the certificate that is valid until {0}.",
            identity.expiry());
      }
    } catch (Fault unusable) {
      LOG.log(
          Level.WARNING,
          "The certificate files have changed and cannot be used. The last ones remain in use,"
              + " until %s.".formatted(identity.expiry()),
          unusable);
    }
  }
}
