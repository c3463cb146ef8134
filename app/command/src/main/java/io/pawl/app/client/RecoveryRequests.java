// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Stopwatch;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// The requests of a recovery. They all go to the client's first address, even if the client has
/// failed over, because that node's data becomes the new cluster's.
final class RecoveryRequests implements AutoCloseable {
  /// How long to retry while the node's peers are down. The timeout of a recovery can be hours, and
  /// the operator should learn of a missing peer sooner.
  private static final Duration MAX_WAIT_FOR_PEERS = Duration.ofMinutes(2);

  /// How long the recovering node may wait for the others. It is added to the timeout.
  private static final Duration RECOVERY_GRACE_PERIOD = Duration.ofSeconds(45);

  private final HttpTransport transport;

  RecoveryRequests(Connection cluster) {
    this.transport =
        new HttpTransport(
            cluster
                .withMembers(List.of(cluster.members().getFirst()))
                .withBulkTimeout(cluster.bulkTimeout().plus(RECOVERY_GRACE_PERIOD)));
  }

  /// Returns the node's status, even if its member is suspended.
  MemberApi.MemberReport status() {
    return transport.sendWithoutFailover(
        MemberApi.MemberReport.class, Call.get("/v1/status?suspended=true"));
  }

  /// Requests a recovery, and waits until the new cluster has its own keys.
  OperatorApi.Recovered recover(boolean force, List<String> peers) {
    String parameters =
        (force ? "&force=true" : "")
            + peers.stream().map(peer -> "&peer=" + Call.escape(peer)).collect(joining());
    // Creates a cluster from this node's data.
    Call call = Call.post("/v1/cluster?from=data" + parameters);
    try {
      var recovered =
          Responses.bodyOrThrow(OperatorApi.Recovered.class, sendUntilPeersRespond(call));
      awaitKeys(recovered.cluster());
      return recovered;
    } catch (Fault fault) {
      // The usual advice relies on an idempotency key, which this request does not have.
      throw fault.sentinel() == CoreError.OUTCOME_UNKNOWN
          ? Faults.withRemedy(
              fault,
              "The node may still be working. Check its log, and `pawl members list` on the"
                  + " same node. Never retry on another, which could start a second cluster.")
          : fault;
    }
  }

  /// Repeats a request that the node refuses because its peers, which may be starting, are down.
  private HttpResponse<byte[]> sendUntilPeersRespond(Call call) {
    Stopwatch waiting = Stopwatch.createStarted();
    return transport.repeatWhile(
        () -> transport.sendWithoutFailover(call),
        response -> isNotReady(response) && waiting.elapsed().compareTo(MAX_WAIT_FOR_PEERS) < 0);
  }

  private static boolean isNotReady(HttpResponse<byte[]> response) {
    return HttpTransport.RETRYABLE.contains(response.statusCode())
        && Responses.faultOf(response).sentinel() == ClusterError.NODE_NOT_READY;
  }

  private void awaitKeys(String cluster) {
    Supplier<List<KeyApi.Key>> keys =
        () -> transport.send(KeyApi.KeyList.class, Call.get("/v1/keys")).keys();
    if (transport.repeatWhile(keys, List::isEmpty).isEmpty()) {
      throw CoreError.OUTCOME_UNKNOWN.fault(
          "Cluster %s was created, but its leader has not generated its keys yet.", cluster);
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
