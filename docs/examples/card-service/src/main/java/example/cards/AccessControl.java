// SPDX-License-Identifier: Apache-2.0
package example.cards;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.web.server.Ssl;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/// Denies access by default. The service starts in one of two configurations, and in no other:
///
/// - **With mutual TLS,** on any address. The web server verifies each caller's certificate during
///   the handshake. It also accepts one from a subordinate CA, which the members' CA may be, or
///   from the trust store of another host name. This filter admits only a certificate that a
///   callers' CA has itself issued.
/// - **On loopback,** where every local process is a caller. This filter then refuses other host
///   names, because a web page could point its own name at the loopback address.
@Component
@EnableConfigurationProperties(AccessControl.Server.class)
class AccessControl extends OncePerRequestFilter {
  private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1");
  private static final String CERTIFICATE_CHAIN = "jakarta.servlet.request.X509Certificate";

  /// The properties of Spring Boot's web server that decide who can call it.
  @ConfigurationProperties("server")
  record Server(InetAddress address, Ssl ssl) {
    /// A server without an address listens on all of them.
    boolean isOnLoopback() {
      return address != null && address.isLoopbackAddress();
    }

    /// Empty unless every caller must present a certificate. A bundle without a trust store does
    /// not count, because the server would accept certificates from every CA that the JDK trusts.
    List<X509Certificate> callersCas(SslBundles bundles) throws KeyStoreException {
      if (!Ssl.isEnabled(ssl)
          || ssl.getClientAuth() != Ssl.ClientAuth.NEED
          || ssl.getBundle() == null) {
        return List.of();
      }
      KeyStore trusted = bundles.getBundle(ssl.getBundle()).getStores().getTrustStore();
      if (trusted == null) {
        return List.of();
      }
      List<X509Certificate> cas = new ArrayList<>();
      for (String alias : Collections.list(trusted.aliases())) {
        if (trusted.getCertificate(alias) instanceof X509Certificate ca) {
          cas.add(ca);
        }
      }
      return cas;
    }
  }

  /// Empty without mutual TLS.
  private final List<X509Certificate> callersCas;

  AccessControl(Server server, SslBundles bundles, CardService.Settings pawl)
      throws IOException, KeyStoreException {
    callersCas = server.callersCas(bundles);
    if (callersCas.isEmpty() && !server.isOnLoopback()) {
      throw new InvalidConfigurationPropertyValueException(
          "server.address",
          server.address(),
          "Beyond loopback, callers must authenticate with mutual TLS. Set"
              + " server.ssl.client-auth=need, and server.ssl.bundle to a bundle whose trust store"
              + " holds the callers' CA. Or listen on 127.0.0.1.");
    }
    if (pawl.cluster() != null) {
      requireSeparateCas(pawl.cluster().ca());
    }
  }

  /// Pawl takes any certificate from the members' CA for a member's or an operator's.
  private void requireSeparateCas(Path membersCaFile) throws IOException {
    for (X509Certificate membersCa : PemContent.load(membersCaFile).getCertificates()) {
      if (callersCas.stream().anyMatch(ca -> ca.getPublicKey().equals(membersCa.getPublicKey()))) {
        throw new InvalidConfigurationPropertyValueException(
            "pawl.cluster.ca",
            membersCaFile,
            "The web server trusts this CA too, so a caller could operate the cluster. Give the"
                + " callers a CA of their own.");
      }
    }
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (admits(request)) {
      chain.doFilter(request, response);
    } else {
      response.setStatus(HttpServletResponse.SC_FORBIDDEN);
    }
  }

  private boolean admits(HttpServletRequest request) {
    if (callersCas.isEmpty()) {
      return LOOPBACK_HOSTS.contains(request.getServerName());
    }
    return request.getAttribute(CERTIFICATE_CHAIN) instanceof X509Certificate[] chain
        && callersCas.stream().anyMatch(ca -> hasIssued(ca, chain[0]));
  }

  private static boolean hasIssued(X509Certificate ca, X509Certificate certificate) {
    try {
      certificate.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
