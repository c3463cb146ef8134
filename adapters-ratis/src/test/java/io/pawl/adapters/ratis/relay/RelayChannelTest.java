// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import static io.pawl.adapters.ratis.relay.RelayProtocol.PROPOSE;
import static io.pawl.adapters.ratis.relay.RelayProtocol.READ_INDEX;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import io.pawl.adapters.ratis.TestCluster;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.RaftMember;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A channel to a real gRPC server, whose responses the test controls.
@Execution(ExecutionMode.CONCURRENT)
final class RelayChannelTest {
  private static final Bytes FIRST = Bytes.utf8("first");
  private static final Bytes SECOND = Bytes.utf8("second");

  /// For each request, the call that it arrived on.
  private final Queue<ServerCall<Bytes, Bytes>> requests = new ConcurrentLinkedQueue<>();

  private final Server server;
  private final RelayChannel channel;

  RelayChannelTest() throws IOException {
    ServerServiceDefinition service =
        ServerServiceDefinition.builder(RelayProtocol.SERVICE)
            .addMethod(READ_INDEX, (call, headers) -> accept(call, request -> requests.add(call)))
            .addMethod(PROPOSE, (call, headers) -> accept(call, call::sendMessage))
            .build();
    server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddresses.forString(TestCluster.HOST), 0))
            .addService(service)
            .build()
            .start();
    channel =
        new RelayChannel(
            new RaftMember("n1-1", TestCluster.HOST + ":" + server.getPort(), "http"),
            null,
            TestCluster.NETWORK_THREADS);
    // The first request of a JVM loads gRPC's classes, which can take longer than its timeout.
    await(() -> channel.send(PROPOSE, FIRST).handle((response, failure) -> failure == null).join());
  }

  @AfterEach
  void close() {
    channel.close();
    server.shutdownNow();
  }

  @Test
  void consecutive_requests_share_a_call() {
    assertThat(roundTrip(FIRST)).isSameAs(roundTrip(SECOND));
  }

  @Test
  void overlapping_requests_get_their_own_responses() {
    CompletableFuture<Bytes> slow = channel.send(READ_INDEX, FIRST);
    ServerCall<Bytes, Bytes> busy = nextRequest();

    assertThat(roundTrip(SECOND)).isNotSameAs(busy);
    busy.sendMessage(FIRST);

    assertThat(slow.join()).isEqualTo(FIRST);
  }

  /// Its late read index could precede a write that the next read must see.
  @Test
  void a_call_that_has_timed_out_is_not_used_again() {
    CompletableFuture<Bytes> lost = channel.send(READ_INDEX, FIRST);
    ServerCall<Bytes, Bytes> late = nextRequest();
    assertThatThrownBy(lost::join).hasRootCauseInstanceOf(TimeoutException.class);

    assertThat(roundTrip(SECOND)).isNotSameAs(late);
    await(late::isCancelled);
  }

  @Test
  void a_call_that_ends_while_it_is_idle_fails_no_request() {
    ServerCall<Bytes, Bytes> ended = roundTrip(FIRST);
    ended.close(Status.UNAVAILABLE, new Metadata());
    // This response follows the end of the call on the same connection.
    channel.send(PROPOSE, FIRST).join();

    assertThat(roundTrip(SECOND)).isNotSameAs(ended);
  }

  @Test
  void closing_lets_a_request_finish_and_leaves_no_call_open() {
    CompletableFuture<Bytes> inFlight = channel.send(READ_INDEX, FIRST);
    ServerCall<Bytes, Bytes> busy = nextRequest();
    ServerCall<Bytes, Bytes> idle = roundTrip(SECOND);

    channel.close();
    busy.sendMessage(FIRST);

    assertThat(inFlight.join()).isEqualTo(FIRST);
    await(() -> busy.isCancelled() && idle.isCancelled());
  }

  /// Echoes a message, and returns the call that carried it.
  private ServerCall<Bytes, Bytes> roundTrip(Bytes message) {
    CompletableFuture<Bytes> response = channel.send(READ_INDEX, message);
    ServerCall<Bytes, Bytes> call = nextRequest();
    call.sendMessage(message);
    assertThat(response.join()).isEqualTo(message);
    return call;
  }

  private ServerCall<Bytes, Bytes> nextRequest() {
    await(() -> !requests.isEmpty());
    return requests.remove();
  }

  private static ServerCall.Listener<Bytes> accept(
      ServerCall<Bytes, Bytes> call, Consumer<Bytes> onRequest) {
    call.sendHeaders(new Metadata());
    call.request(Integer.MAX_VALUE);
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(Bytes request) {
        onRequest.accept(request);
      }
    };
  }
}
