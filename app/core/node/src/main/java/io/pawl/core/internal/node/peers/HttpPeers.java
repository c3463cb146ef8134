// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.net.HostAndPort;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Handshakes;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.wire.Sentinels;
import io.pawl.ports.log.Member;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Peers;
import io.pawl.ports.peers.Promise;
import io.pawl.ports.support.Timers;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries other nodes over HTTP, authenticated by this node's certificate. */
public final class HttpPeers implements Peers {
  private static final Logger LOG = LoggerFactory.getLogger(HttpPeers.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

  /** For requests that make the other node contact further members. */
  private static final Duration CLUSTER_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration LOG_SCAN_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration COMPACTION_TIMEOUT = Duration.ofMinutes(30);

  private static final String EVEN_IF_SUSPENDED = parameter("suspended", true);

  private final String scheme;
  private final HttpClient http;
  private final Sentinels sentinels;

  private record Request(PeerRoute route, List<String> query, Optional<Record> body) {
    static Request to(PeerRoute route, String... parameters) {
      return new Request(route, List.of(parameters), Optional.empty());
    }

    static Request withBody(PeerRoute route, Record body) {
      return new Request(route, List.of(), Optional.of(body));
    }

    String target() {
      return query.isEmpty() ? route.path() : route.path() + "?" + String.join("&", query);
    }
  }

  /**
   * @param tls has this node's certificate and trusts only members; null without TLS
   * @param sentinels the errors that the other members can respond with
   */
  public HttpPeers(@Nullable SSLContext tls, Sentinels sentinels) {
    this.sentinels = sentinels;
    this.scheme = tls == null ? "http" : "https";
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    this.http = tls == null ? client.build() : client.sslContext(tls).build();
  }

  @Override
  public CompletableFuture<MemberStatus> status(Member member) {
    return status(member.clientAddress());
  }

  /**
   * Returns the status of each node that is reachable and has a member, running or suspended. Never
   * fails.
   *
   * @param addresses as {@code HOST:PORT}
   */
  public CompletableFuture<List<MemberStatus>> statuses(Collection<String> addresses) {
    return statuses(addresses, (address, failure) -> {});
  }

  /** Like {@link #statuses(Collection)}, and reports each address that is left out. */
  public CompletableFuture<List<MemberStatus>> statuses(
      Collection<String> addresses, BiConsumer<String, Throwable> onFailure) {
    List<CompletableFuture<Stream<MemberStatus>>> responses =
        addresses.stream()
            .map(
                address ->
                    status(address)
                        .thenApply(Stream::of)
                        .exceptionally(
                            failure -> {
                              onFailure.accept(address, failure);
                              return Stream.empty();
                            }))
            .toList();
    return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> responses.stream().flatMap(CompletableFuture::join).toList());
  }

  /**
   * Asks whether these peers may start a cluster. A node agrees only if it has none, and lists the
   * same ones. Never fails.
   */
  public CompletableFuture<Optional<String>> objectionToNewCluster(
      String address, List<HostAndPort> peers) {
    List<String> query = new ArrayList<>(List.of(EVEN_IF_SUSPENDED));
    peers.forEach(peer -> query.add(parameter("peer", peer)));
    Request request = new Request(PeerRoute.STATUS, query, Optional.empty());
    return send(address, request, CLUSTER_TIMEOUT, MemberApi.Member.class)
        .thenApply(member -> Optional.of(address + " has a cluster."))
        .exceptionally(failure -> objection(address, Throwables.getRootCause(failure)));
  }

  private static Optional<String> objection(String address, Throwable failure) {
    if (!(failure instanceof Fault refusal)) {
      return Optional.of(address + " is unreachable, and may have a cluster.");
    }
    return refusal.sentinel() == ClusterError.NOT_INITIALIZED
        ? Optional.empty()
        : Optional.of(address + ": " + refusal.detail());
  }

  private CompletableFuture<MemberStatus> status(String address) {
    Request request = Request.to(PeerRoute.STATUS, EVEN_IF_SUSPENDED);
    return send(address, request, STATUS_TIMEOUT, MemberApi.Member.class)
        .thenApply(MemberApi.Member::toStatus);
  }

  @Override
  public CompletableFuture<Optional<Long>> digest(Member member, long index) {
    Request request = Request.to(PeerRoute.DIGEST, parameter("index", index));
    return send(member.clientAddress(), request, STATUS_TIMEOUT, MemberApi.Digest.class)
        .thenApply(MemberApi.Digest::digest);
  }

  @Override
  public CompletableFuture<?> compact(Member member) {
    Request request = Request.to(PeerRoute.COMPACTION, parameter("member", member.id()));
    return send(member.clientAddress(), request, COMPACTION_TIMEOUT, MemberApi.Compacted.class);
  }

  @Override
  public CompletableFuture<Boolean> needsKey(Member member, DekId key) {
    Request request =
        Request.to(PeerRoute.KEY_NEEDED, parameter("key", key), parameter("member", member.id()));
    return send(member.clientAddress(), request, LOG_SCAN_TIMEOUT, MemberApi.Needed.class)
        .thenApply(MemberApi.Needed::needed);
  }

  public CompletableFuture<MemberApi.MemberList> members(String address) {
    Request request = Request.to(PeerRoute.MEMBERS);
    return send(address, request, CLUSTER_TIMEOUT, MemberApi.MemberList.class);
  }

  public CompletableFuture<Optional<KeyRing>> keyRing(String address) {
    return send(address, Request.to(PeerRoute.KEY_RING), CLUSTER_TIMEOUT, MemberApi.Ring.class)
        .thenApply(response -> response.ring().map(it -> KeyRingCodec.decode(it).orElseThrow()));
  }

  public CompletableFuture<MemberApi.JoinResponse> join(
      String address, MemberApi.JoinRequest node) {
    Request request = Request.withBody(PeerRoute.JOIN, node);
    return send(address, request, CLUSTER_TIMEOUT, MemberApi.JoinResponse.class);
  }

  /** Waits until the other node has stopped its member, and has read its log. */
  public CompletableFuture<Promise> requestPromise(
      Member member, MemberApi.PromiseRequest recovery) {
    Request request = Request.withBody(PeerRoute.PROMISE, recovery);
    return send(member.clientAddress(), request, LOG_SCAN_TIMEOUT, Promise.class);
  }

  @Override
  public String url(Member member) {
    return scheme + "://" + member.clientAddress();
  }

  private static String parameter(String name, Object value) {
    return name + "=" + URLEncoder.encode(value.toString(), UTF_8);
  }

  /**
   * Fails with the node's own {@link Fault} if it refuses. Java 17 measures the request's timeout
   * on the wall clock, so it is enforced again on the monotonic one.
   */
  private <T extends Record> CompletableFuture<T> send(
      String address, Request request, Duration timeout, Class<T> type) {
    HttpRequest.BodyPublisher content =
        request
            .body()
            .map(Json::write)
            .map(BodyPublishers::ofString)
            .orElse(BodyPublishers.noBody());
    HttpRequest built;
    try {
      built =
          HttpRequest.newBuilder(URI.create(scheme + "://" + address + request.target()))
              .method(request.route().method(), content)
              .timeout(timeout)
              .build();
    } catch (IllegalArgumentException invalidAddress) {
      // Fail only the request: a peer's invalid address must not halt this member.
      return CompletableFuture.failedFuture(invalidAddress);
    }
    Duration backstop = timeout.plus(CONNECT_TIMEOUT);
    CompletableFuture<T> body =
        http.sendAsync(built, BodyHandlers.ofByteArray())
            .whenComplete((response, failure) -> logRefusal(built.uri().getAuthority(), failure))
            .thenApply(response -> bodyOrThrow(type, response));
    return Timers.orTimeout(body, backstop.toNanos(), TimeUnit.NANOSECONDS);
  }

  private <T extends Record> T bodyOrThrow(Class<T> type, HttpResponse<byte[]> response) {
    if (response.statusCode() != 200) {
      throw Problem.faultOf(response, sentinels);
    }
    return Json.readResponse(response.body(), type);
  }

  /** Callers treat such a peer as unreachable. The server log limits the repeats. */
  private static void logRefusal(String peer, @Nullable Throwable failure) {
    Optional.ofNullable(failure)
        .flatMap(Handshakes::refusal)
        .ifPresent(reason -> LOG.warn("The TLS handshake with {} failed: {}.", peer, reason));
  }
}
