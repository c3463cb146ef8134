// SPDX-License-Identifier: Apache-2.0
package example.cards;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.web.server.Ssl;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Denies access by default. The service starts in one of two configurations, and in no other:
 *
 * <ul>
 *   <li><b>With mutual TLS,</b> on any address. The web server authenticates each caller during the
 *       handshake, so a request without a certificate from the callers' CA never arrives here.
 *   <li><b>On loopback,</b> where every local process is a caller. This filter then refuses other
 *       host names, because a web page could point its own name at the loopback address.
 * </ul>
 */
@Component
@EnableConfigurationProperties(AccessControl.Server.class)
class AccessControl extends OncePerRequestFilter {
  private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1");

  /** The properties of Spring Boot's web server that decide who can call it. */
  @ConfigurationProperties("server")
  record Server(InetAddress address, Ssl ssl) {
    /** A server without an address listens on all of them. */
    boolean isOnLoopback() {
      return address != null && address.isLoopbackAddress();
    }

    /**
     * Empty unless every caller must present a certificate. A bundle without a trust store does not
     * count, because the server would accept certificates from every CA that the JDK trusts.
     */
    Optional<KeyStore> callersCas(SslBundles bundles) {
      if (!Ssl.isEnabled(ssl)
          || ssl.getClientAuth() != Ssl.ClientAuth.NEED
          || ssl.getBundle() == null) {
        return Optional.empty();
      }
      return Optional.ofNullable(bundles.getBundle(ssl.getBundle()).getStores().getTrustStore());
    }
  }

  private final boolean hasMutualTls;

  AccessControl(Server server, SslBundles bundles, CardService.Settings pawl)
      throws IOException, KeyStoreException {
    Optional<KeyStore> callersCas = server.callersCas(bundles);
    hasMutualTls = callersCas.isPresent();
    if (!hasMutualTls && !server.isOnLoopback()) {
      throw new InvalidConfigurationPropertyValueException(
          "server.address",
          server.address(),
          "Beyond loopback, callers must authenticate with mutual TLS. Set"
              + " server.ssl.client-auth=need, and server.ssl.bundle to a bundle whose trust store"
              + " holds the callers' CA. Or listen on 127.0.0.1.");
    }
    if (hasMutualTls && pawl.cluster() != null) {
      requireSeparateCas(callersCas.get(), pawl.cluster().ca());
    }
  }

  /** Pawl takes any certificate from the members' CA for a member's or an operator's. */
  private static void requireSeparateCas(KeyStore callersCas, Path membersCaFile)
      throws IOException, KeyStoreException {
    for (X509Certificate membersCa : PemContent.load(membersCaFile).getCertificates()) {
      if (callersCas.getCertificateAlias(membersCa) != null) {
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
    if (hasMutualTls || LOOPBACK_HOSTS.contains(request.getServerName())) {
      chain.doFilter(request, response);
    } else {
      response.setStatus(HttpServletResponse.SC_FORBIDDEN);
    }
  }
}
