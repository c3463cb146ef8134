// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.LoopbackHosts;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The addresses, credentials and timeouts with which a client reaches a cluster.
///
/// @param members the URLs of one or more members
/// @param tls empty for plain HTTP
/// @param timeout the time limit for each request, including its retries
/// @param bulkTimeout how long to wait for a member that copies the whole state, as in a backup,
///   recovery, snapshot or compaction. Connecting to it is limited by `timeout`
public record Connection(
    List<URI> members, Optional<SSLContext> tls, Duration timeout, Duration bulkTimeout) {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration DEFAULT_BULK_TIMEOUT = Duration.ofHours(1);

  public Connection {
    members = List.copyOf(members);
    checkArgument(!members.isEmpty(), "At least one member address is required.");
  }

  /// Returns a connection over plain HTTP to members on this machine.
  ///
  /// @param addresses comma-separated URLs, such as `http://127.0.0.1:7211`
  /// @throws Fault `TLS_REQUIRED` if any of them is not a loopback address
  public static Connection onLoopback(String addresses) {
    Connection connection = of(addresses, "http", Optional.empty());
    for (URI member : connection.members) {
      if (!connection.allows(member)) {
        throw RequestError.TLS_REQUIRED.fault(
            "%s is not a loopback address, so it requires TLS.", member);
      }
    }
    return connection;
  }

  /// Returns a connection over TLS.
  ///
  /// @param addresses comma-separated `https://` URLs
  /// @param tls a context from [Credentials]
  public static Connection withTls(String addresses, SSLContext tls) {
    return of(addresses, "https", Optional.of(tls));
  }

  private static Connection of(String addresses, String scheme, Optional<SSLContext> tls) {
    List<URI> members =
        Splitter.on(',')
            .trimResults(CharMatcher.whitespace().or(CharMatcher.is('/')))
            .omitEmptyStrings()
            .splitToStream(addresses)
            .map(Connection::parse)
            .toList();
    for (URI member : members) {
      if (!member.getScheme().equals(scheme)) {
        throw RequestError.TLS_REQUIRED.fault(
            tls.isPresent()
                ? "%s uses plain HTTP, but TLS is configured.".formatted(member)
                : "%s uses HTTPS, but TLS is not configured.".formatted(member));
      }
    }
    return new Connection(members, tls, DEFAULT_TIMEOUT, DEFAULT_BULK_TIMEOUT);
  }

  /// Parses a URL, and makes its port explicit.
  private static URI parse(String address) {
    // URI.create would throw for 127.0.0.1:7211. The slashes let it reach the clearer error below.
    URI member = URI.create(address.contains("://") ? address : "//" + address);
    checkArgument(
        List.of("http", "https").contains(String.valueOf(member.getScheme()))
            && member.getHost() != null
            && member.getPort() != 0
            && member.getRawPath().isEmpty(),
        "Invalid address '%s'. Use a URL without a path, such as https://n1.example.com:7211.",
        address);
    int defaultPort = member.getScheme().equals("https") ? 443 : 80;
    return member.getPort() > 0
        ? member
        : URI.create("%s://%s:%s".formatted(member.getScheme(), member.getHost(), defaultPort));
  }

  /// Returns whether the client may use an address that the cluster advertises. Without TLS, it
  /// never leaves this machine.
  boolean allows(URI member) {
    return tls.isPresent() || LoopbackHosts.contains(member.getHost());
  }

  HttpClient.Builder httpClientBuilder() {
    // The JDK's client needs a context even for plain HTTP. The default one loads all public CAs,
    // which would slow down every command.
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .sslContext(tls.orElseGet(Credentials::trustingNobody));
  }

  /// Returns a copy with the given timeout, which also limits bulk requests.
  public Connection withTimeout(Duration newTimeout) {
    return new Connection(members, tls, newTimeout, newTimeout);
  }

  Connection withMembers(List<URI> urls) {
    return new Connection(urls, tls, timeout, bulkTimeout);
  }

  Connection withBulkTimeout(Duration newTimeout) {
    return new Connection(members, tls, timeout, newTimeout);
  }
}
