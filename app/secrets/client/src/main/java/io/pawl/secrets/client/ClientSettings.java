// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.secrets.api.OperatorWording;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The endpoints, credentials and timeout of a {@link PawlClient}.
 *
 * @param members the URLs of one or more members
 * @param tls the TLS context; empty for plain HTTP
 * @param token the bearer token; empty if the client logs in or has a certificate
 * @param login the credential with which the client obtains its own tokens
 * @param timeout the time limit for each request, including its retries
 * @param bulkTimeout how long to wait for a member that copies the whole state, as in a backup,
 *     restore, recovery, snapshot or compaction. Connecting to it is limited by {@code timeout}
 */
public record ClientSettings(
    List<URI> members,
    Optional<SSLContext> tls,
    Optional<String> token,
    Optional<Login> login,
    Duration timeout,
    Duration bulkTimeout) {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration DEFAULT_BULK_TIMEOUT = Duration.ofHours(1);

  public ClientSettings {
    members = List.copyOf(members);
    checkArgument(!members.isEmpty(), "At least one member address is required.");
  }

  /**
   * Returns settings for plain HTTP to members on localhost.
   *
   * @param addresses comma-separated URLs, such as {@code http://127.0.0.1:8001}
   * @throws Fault {@code TLS_REQUIRED} if any of them is not a loopback address
   */
  public static ClientSettings of(String addresses) {
    ClientSettings settings = insecure(addresses);
    for (URI member : settings.members) {
      checkTls(
          Credentials.isLoopback(member.getHost()),
          member,
          "is not a loopback address, so it requires TLS");
    }
    return settings;
  }

  /**
   * Returns settings for plain HTTP to any host. Anyone on the network can then read and modify all
   * values.
   */
  public static ClientSettings insecure(String addresses) {
    return of(addresses, "http", Optional.empty());
  }

  /**
   * Returns settings for TLS.
   *
   * @param addresses comma-separated {@code https://} URLs
   * @param tls a context from {@link Credentials}. If it has no client certificate, also call
   *     {@link #withToken} or {@link #withLogin}
   */
  public static ClientSettings of(String addresses, SSLContext tls) {
    return of(addresses, "https", Optional.of(tls));
  }

  /**
   * Returns settings for TLS without a client certificate.
   *
   * @param addresses comma-separated {@code https://} URLs
   * @param ca a PEM file with the CA that issued the members' certificates
   * @throws Fault {@code CERTIFICATE_UNUSABLE} if the file cannot be read or parsed
   */
  public static ClientSettings of(String addresses, Path ca) {
    return of(addresses, Credentials.trusting(ca));
  }

  private static ClientSettings of(String addresses, String scheme, Optional<SSLContext> tls) {
    List<URI> members =
        Splitter.on(',')
            .trimResults(CharMatcher.whitespace().or(CharMatcher.is('/')))
            .omitEmptyStrings()
            .splitToStream(addresses)
            .map(ClientSettings::parse)
            .toList();
    for (URI member : members) {
      checkTls(
          member.getScheme().equals(scheme),
          member,
          tls.isPresent()
              ? "uses plain HTTP, but TLS is configured"
              : "uses HTTPS, but TLS is not configured");
    }
    return new ClientSettings(
        members, tls, Optional.empty(), Optional.empty(), DEFAULT_TIMEOUT, DEFAULT_BULK_TIMEOUT);
  }

  private static URI parse(String address) {
    // Without a scheme, 127.0.0.1:8001 is not even a URI.
    URI member = URI.create(address.contains("://") ? address : "//" + address);
    checkArgument(
        List.of("http", "https").contains(String.valueOf(member.getScheme()))
            && member.getHost() != null
            && member.getPort() != 0
            && member.getRawPath().isEmpty(),
        "Invalid address '%s'. Use a URL without a path, such as http://127.0.0.1:8001.",
        address);
    int defaultPort = member.getScheme().equals("https") ? 443 : 80;
    return member.getPort() > 0
        ? member
        : URI.create("%s://%s:%s".formatted(member.getScheme(), member.getHost(), defaultPort));
  }

  private static void checkTls(boolean condition, URI member, String problem) {
    if (!condition) {
      throw OperatorWording.INSTANCE.applyTo(
          RequestError.TLS_REQUIRED.fault("%s %s.", member, problem));
    }
  }

  /**
   * Returns whether the client may use an address that the cluster advertises. Without TLS, a
   * client that was given only loopback addresses never connects to a remote one.
   */
  boolean allows(URI member) {
    return tls.isPresent()
        || Credentials.isLoopback(member.getHost())
        || !members.stream().allMatch(configured -> Credentials.isLoopback(configured.getHost()));
  }

  HttpClient.Builder httpClientBuilder() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .sslContext(tls.orElseGet(DisabledSslContext::context));
  }

  ClientSettings withMembers(List<URI> urls) {
    return new ClientSettings(urls, tls, token, login, timeout, bulkTimeout);
  }

  ClientSettings withBulkTimeout(Duration newTimeout) {
    return new ClientSettings(members, tls, token, login, timeout, newTimeout);
  }

  /** Returns a copy of these settings with the given timeout, which also limits bulk requests. */
  public ClientSettings withTimeout(Duration newTimeout) {
    return new ClientSettings(members, tls, token, login, newTimeout, newTimeout);
  }

  /** Returns a copy of these settings that authenticates with a token, and never renews it. */
  public ClientSettings withToken(String secret) {
    checkArgument(
        secret.matches("[!-~]+"), "Token must be non-empty printable ASCII without spaces.");
    return new ClientSettings(
        members, tls, Optional.of(secret), Optional.empty(), timeout, bulkTimeout);
  }

  /**
   * Returns a copy of these settings that logs in before the first request. The client renews its
   * token halfway through each TTL, and logs in again if the token cannot be renewed or is
   * rejected. A login is a request of its own, with its own timeout.
   */
  public ClientSettings withLogin(Login newLogin) {
    return new ClientSettings(
        members, tls, Optional.empty(), Optional.of(newLogin), timeout, bulkTimeout);
  }

  /** Omits the token. */
  @Override
  public String toString() {
    return members.toString();
  }
}
