// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.pawl.core.internal.protocol.CloseableHttpClient;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Handshakes;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.support.Timers;
import io.pawl.ports.support.WarningLimit;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reaches other nodes over HTTP, authenticated by this node's certificate.
public final class HttpPeerTransport implements Transport, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpPeerTransport.class);

  /// Includes the TLS handshake, which takes seconds in a JVM that is short of CPU time.
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private final String scheme;
  private final ThreadOwner threads = new ThreadOwner();
  private final CloseableHttpClient http;
  private final WarningLimit warnings = new WarningLimit();

  /// @param tls has this node's certificate and trusts only members; null without TLS
  public HttpPeerTransport(@Nullable SSLContext tls) {
    this.scheme = tls == null ? "http" : "https";
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    this.http =
        new CloseableHttpClient(
            tls == null ? client : client.sslContext(tls),
            threads.pool(ThreadRole.PEER_CLIENT, ThreadOwner.UNLIMITED));
  }

  @Override
  public String url(String address) {
    return scheme + "://" + address;
  }

  @Override
  public <T extends Record> CompletableFuture<T> send(
      String address, PeerRequest request, Duration timeout, Class<T> type) {
    HttpRequest.BodyPublisher content =
        request
            .body()
            .map(Json::write)
            .map(BodyPublishers::ofString)
            .orElse(BodyPublishers.noBody());
    HttpRequest built;
    try {
      built =
          HttpRequest.newBuilder(uriOf(address, request))
              .method(request.route().method(), content)
              .timeout(timeout)
              .build();
    } catch (IllegalArgumentException invalidAddress) {
      // Fail only the request: a peer's invalid address must not halt this member.
      return CompletableFuture.failedFuture(invalidAddress);
    }
    // The JDK's timeout ends once the headers have arrived, so a second one covers the body.
    Duration backstop = timeout.plusSeconds(1);
    CompletableFuture<HttpResponse<byte[]>> exchange = http.send(built, BodyHandlers.ofByteArray());
    CompletableFuture<T> result =
        Timers.orTimeout(exchange, backstop.toNanos(), TimeUnit.NANOSECONDS)
            .whenComplete((_, failure) -> logRefusal(built.uri().getAuthority(), failure))
            .thenApply(response -> bodyOrThrow(type, response));
    // A caller that gives up must not leave a thread and a socket behind.
    result.whenComplete((_, _) -> exchange.cancel(false));
    return result;
  }

  /// Rejects an address that includes a path or a query. A peer chooses its own address, and could
  /// otherwise make this member send a different request.
  private URI uriOf(String address, PeerRequest request) {
    URI uri = URI.create(url(address) + target(request));
    checkArgument(address.equals(uri.getRawAuthority()), "The address is not HOST:PORT.");
    return uri;
  }

  private static String target(PeerRequest request) {
    String path = request.route().path();
    return request.query().isEmpty()
        ? path
        : request.query().entries().stream()
            .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), UTF_8))
            .collect(joining("&", path + "?", ""));
  }

  private <T extends Record> T bodyOrThrow(Class<T> type, HttpResponse<byte[]> response) {
    if (response.statusCode() != 200) {
      throw Problem.faultOf(response);
    }
    return Json.readResponse(response.body(), type);
  }

  /// Logs why a TLS handshake was refused, because callers only treat the peer as unreachable and
  /// retry.
  private void logRefusal(String peer, @Nullable Throwable failure) {
    Optional.ofNullable(failure)
        .flatMap(Handshakes::refusal)
        .filter(reason -> warnings.permits(peer, reason))
        .ifPresent(reason -> LOG.warn("The TLS handshake with {} failed: {}.", peer, reason));
  }

  @Override
  public void close() {
    http.close();
    threads.close();
  }
}
