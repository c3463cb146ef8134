// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.key.DekId;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Peers;
import io.pawl.ports.peers.Promise;
import io.pawl.ports.support.Timers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Calls the [routes][PeerRoute] of other nodes. Thread-safe.
///
/// Most methods send one request. The client also does two things of its own:
///
/// - It remembers the outcome of each status request, for [#lastName] and [#lastFailure].
/// - While a compaction or an erasure runs, it probes the member, so that one that hangs is noticed
///   in seconds, although the request may take minutes.
public final class PeerClient implements Peers {
  /// For routine surveys, in which a missed response does no harm.
  public static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

  /// Allows for the first TLS handshakes of a JVM that has just started.
  public static final Duration COLD_START_TIMEOUT = Duration.ofSeconds(3);

  /// For requests whose failure makes the other node count as gone, which must not happen to one
  /// that is merely slow.
  public static final Duration SLOW_NODE_TIMEOUT = Duration.ofSeconds(10);

  /// For requests that make the other node contact further members.
  private static final Duration CLUSTER_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration LOG_SCAN_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration COMPACTION_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  private static final PeerRequest STATUS_EVEN_IF_SUSPENDED =
      PeerRequest.to(PeerRoute.STATUS).with("suspended", true);

  /// Limits the addresses whose last outcome is remembered. It is far more than a cluster has
  /// members.
  private static final int MAX_ADDRESSES = 256;

  private final Transport transport;
  private final Map<String, PeerFailure> lastFailures = new ConcurrentHashMap<>();
  private final Map<String, String> lastNames = new ConcurrentHashMap<>();

  public PeerClient(Transport transport) {
    this.transport = transport;
  }

  @Override
  public CompletableFuture<MemberStatus> status(RaftMember member) {
    return status(member.httpAddress(), STATUS_TIMEOUT);
  }

  /// Returns the status of each node that is reachable and has a member, running or suspended.
  /// Never fails.
  ///
  /// @param addresses as `HOST:PORT`
  public CompletableFuture<List<MemberStatus>> statuses(Collection<String> addresses) {
    return statuses(addresses, STATUS_TIMEOUT);
  }

  public CompletableFuture<List<MemberStatus>> statuses(
      Collection<String> addresses, Duration timeout) {
    List<CompletableFuture<Stream<MemberStatus>>> responses =
        addresses.stream()
            .map(address ->
                status(address, timeout).handle((status, _) -> Stream.ofNullable(status)))
            .toList();
    return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> responses.stream().flatMap(CompletableFuture::join).toList());
  }

  /// Requests a node's status, and updates its [#lastName] and [#lastFailure].
  public CompletableFuture<MemberStatus> status(String address, Duration timeout) {
    return transport
        .send(address, STATUS_EVEN_IF_SUSPENDED, timeout, MemberApi.MemberReport.class)
        .thenApply(MemberApi.MemberReport::toStatus)
        .whenComplete((status, failure) -> {
          if (failure == null) {
            lastFailures.remove(address);
            remember(lastNames, address, status.member().node());
          } else {
            remember(lastFailures, address, PeerFailure.of(failure));
          }
        });
  }

  private static <T> void remember(Map<String, T> byAddress, String address, T value) {
    if (byAddress.size() >= MAX_ADDRESSES) {
      byAddress.clear(); // Forgets removed members. The next survey records the others again.
    }
    byAddress.put(address, value);
  }

  /// The name of the node that last reported its status at an address.
  public Optional<String> lastName(String address) {
    return Optional.ofNullable(lastNames.get(address));
  }

  /// Why the latest request for a node's status has failed, if it has.
  public Optional<PeerFailure> lastFailure(String address) {
    return Optional.ofNullable(lastFailures.get(address));
  }

  @Override
  public CompletableFuture<Optional<Long>> digest(RaftMember member, long index) {
    PeerRequest request = PeerRequest.to(PeerRoute.DIGEST).with("index", index);
    return transport
        .send(member.httpAddress(), request, STATUS_TIMEOUT, MemberApi.Digest.class)
        .thenApply(MemberApi.Digest::digest);
  }

  @Override
  public CompletableFuture<?> compact(RaftMember member) {
    PeerRequest request = PeerRequest.to(PeerRoute.COMPACTION).with("member", member.id());
    return sendWhileResponsive(member, request);
  }

  @Override
  public CompletableFuture<?> erase(RaftMember member) {
    PeerRequest request = PeerRequest.to(PeerRoute.ERASURE).with("member", member.id());
    return sendWhileResponsive(member, request);
  }

  @Override
  public CompletableFuture<?> checkErasure(RaftMember member) {
    PeerRequest request =
        PeerRequest.to(PeerRoute.ERASURE).with("member", member.id()).with("check", true);
    return transport.send(
        member.httpAddress(), request, LOG_SCAN_TIMEOUT, MemberApi.Compacted.class);
  }

  @Override
  public CompletableFuture<Boolean> needsKey(RaftMember member, DekId key) {
    PeerRequest request =
        PeerRequest.to(PeerRoute.KEY_NEEDED).with("key", key).with("member", member.id());
    return transport
        .send(member.httpAddress(), request, LOG_SCAN_TIMEOUT, MemberApi.Needed.class)
        .thenApply(MemberApi.Needed::needed);
  }

  public CompletableFuture<MemberApi.MemberList> members(String address) {
    PeerRequest request = PeerRequest.to(PeerRoute.MEMBERS);
    return transport.send(address, request, CLUSTER_TIMEOUT, MemberApi.MemberList.class);
  }

  public CompletableFuture<MemberApi.Ring> keyRing(String address) {
    PeerRequest request = PeerRequest.to(PeerRoute.KEY_RING);
    return transport.send(address, request, CLUSTER_TIMEOUT, MemberApi.Ring.class);
  }

  /// Returns true if a peer serves its key ring, which it does only with a quorum. Blocks.
  ///
  /// False does not prove that the quorum is lost, because any failure counts, even a timeout.
  public boolean hasQuorum(MemberStatus peer) {
    return keyRing(peer.member().httpAddress()).handle((_, failure) -> failure == null).join();
  }

  /// Sends a request to [PeerRoute#JOIN].
  ///
  /// @param predecessors the ids of the earlier members in the joining node's data directory
  public CompletableFuture<MemberApi.JoinResponse> join(
      String address, MemberApi.JoinRequest node, List<String> predecessors) {
    PeerRequest request = PeerRequest.to(PeerRoute.JOIN, node);
    for (String id : predecessors) {
      request = request.with("predecessor", id);
    }
    return transport.send(address, request, CLUSTER_TIMEOUT, MemberApi.JoinResponse.class);
  }

  /// Asks a member to leave its cluster for a recovery. Its node responds only after it has stopped
  /// the member and read its log.
  public CompletableFuture<Promise> requestPromise(
      RaftMember member, MemberApi.PromiseRequest recovery) {
    PeerRequest request = PeerRequest.to(PeerRoute.PROMISE, recovery);
    return transport.send(member.httpAddress(), request, LOG_SCAN_TIMEOUT, Promise.class);
  }

  @Override
  public String url(RaftMember member) {
    return transport.url(member.httpAddress());
  }

  /// Sends a request that may take minutes, and gives up on it as soon as the member hangs.
  private CompletableFuture<?> sendWhileResponsive(RaftMember member, PeerRequest request) {
    CompletableFuture<?> response =
        transport.send(
            member.httpAddress(), request, COMPACTION_TIMEOUT, MemberApi.Compacted.class);
    scheduleProbe(member, response);
    return response;
  }

  private void scheduleProbe(RaftMember member, CompletableFuture<?> response) {
    Timers.schedule(
        () -> probe(member, response), PROBE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Fails a pending response unless the member still reports its status.
  private void probe(RaftMember member, CompletableFuture<?> response) {
    if (!response.isDone()) {
      status(member.httpAddress(), SLOW_NODE_TIMEOUT)
          .whenComplete((_, failure) -> {
            if (failure == null) {
              scheduleProbe(member, response);
            } else {
              response.completeExceptionally(failure);
            }
          });
    }
  }
}
