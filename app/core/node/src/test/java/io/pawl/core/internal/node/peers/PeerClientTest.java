// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.io.ByteStreams;
import com.sun.net.httpserver.HttpServer;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.ClusterError;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerClientTest {
  /// A peer's response can contain such an address.
  @Test
  void a_member_with_an_invalid_address_counts_as_unreachable() {
    PeerClient peers = new PeerClient(new HttpPeerTransport(null));
    RaftMember member = new RaftMember("n1-00000001", "127.0.0.1:7001", "pawl_1:8001");

    assertThat(peers.status(member)).isCompletedExceptionally();
    assertThat(peers.digest(member, 1)).isCompletedExceptionally();
  }

  /// A peer could otherwise make this member send a request of the peer's choice.
  @ParameterizedTest
  @ValueSource(strings = {"/v1/snapshot#", "/v1/snapshot?ignored=", "?force=true#"})
  void no_request_is_sent_to_an_address_with_a_path_or_a_query(String suffix) throws IOException {
    List<URI> received = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        request -> {
          received.add(request.getRequestURI());
          request.sendResponseHeaders(503, -1);
          request.close();
        });
    server.start();
    try (HttpPeerTransport transport = new HttpPeerTransport(null)) {
      String address = "127.0.0.1:" + server.getAddress().getPort() + suffix;

      Throwable failure = catchThrowable(new PeerClient(transport).keyRing(address)::join);

      assertThat(received).isEmpty();
      assertThat(failure).hasMessageContaining("HOST:PORT");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void an_error_of_a_peer_keeps_its_sentinel() throws IOException {
    byte[] problem =
        Json.write(Problem.of(ClusterError.MEMBER_SUSPENDED.fault(""))).getBytes(UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        request -> {
          request.sendResponseHeaders(503, problem.length);
          request.getResponseBody().write(problem);
          request.close();
        });
    server.start();
    try {
      PeerClient peers = new PeerClient(new HttpPeerTransport(null));

      assertThatThrownBy(peers.keyRing("127.0.0.1:" + server.getAddress().getPort())::join)
          .cause()
          .hasMessageStartingWith("MEMBER_SUSPENDED");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void a_proxy_without_a_backend_is_not_a_running_node() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        HttpPeerTransport transport = new HttpPeerTransport(SSLContext.getDefault())) {
      new Thread(() -> closeEachConnection(proxy)).start();

      assertThatThrownBy(
              new PeerClient(transport)
                      .status("127.0.0.1:" + proxy.getLocalPort(), Deadline.TIMEOUT)
                  ::join)
          .matches(failure -> !PeerFailure.isRefusal(failure));
    }
  }

  private static void closeEachConnection(ServerSocket proxy) {
    while (!proxy.isClosed()) {
      try (Socket client = proxy.accept()) {
        client.shutdownOutput();
        ByteStreams.exhaust(client.getInputStream());
      } catch (IOException closed) {
        // The client has reset the connection, or the test has ended.
      }
    }
  }
}
