// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.domain.fault.Fault;
import io.pawl.operator.Connection;
import io.pawl.operator.TokenSource;
import io.pawl.secrets.api.Problems;
import java.net.URI;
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
    return of(Connection.onLoopback(addresses));
  }

  /**
   * Returns settings for plain HTTP to any host. Anyone on the network can then read and modify all
   * values.
   */
  public static ClientSettings insecure(String addresses) {
    return of(Connection.insecure(addresses));
  }

  /**
   * Returns settings for TLS.
   *
   * @param addresses comma-separated {@code https://} URLs
   * @param tls a context from {@link Credentials}. If it has no client certificate, also call
   *     {@link #withToken} or {@link #withLogin}
   */
  public static ClientSettings of(String addresses, SSLContext tls) {
    return of(Connection.withTls(addresses, tls));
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

  /** Returns the settings for a connection that has no token. */
  public static ClientSettings of(Connection connection) {
    checkArgument(
        connection.tokens().isEmpty(), "Pass the token to ClientSettings.withToken instead.");
    return new ClientSettings(
        connection.members(),
        connection.tls(),
        Optional.empty(),
        Optional.empty(),
        connection.timeout(),
        connection.bulkTimeout());
  }

  Connection toConnection() {
    Optional<TokenSource.Factory> session =
        login.map(credential -> send -> new Session(credential, send, timeout));
    return new Connection(
        members,
        tls,
        session.or(() -> token.map(TokenSource::of)),
        Problems.RESPONSES,
        timeout,
        bulkTimeout);
  }

  /** Returns a copy of these settings with the given timeout, which also limits bulk requests. */
  public ClientSettings withTimeout(Duration newTimeout) {
    return new ClientSettings(members, tls, token, login, newTimeout, newTimeout);
  }

  /** Returns a copy of these settings that authenticates with a token, and never renews it. */
  public ClientSettings withToken(String secret) {
    var unused = TokenSource.of(secret); // Rejects a malformed token before the first request.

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
