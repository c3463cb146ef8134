// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a client can make the listener hold or reveal.
final class PeerListenerTest {
  private static final String REQUEST = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

  private final HostAndPort address =
      HostAndPort.fromParts("127.0.0.1", PortRange.OF_THIS_JVM.next());
  private final ResourceStack resources = new ResourceStack();
  private final CompletableFuture<Record> response = new CompletableFuture<>();

  @BeforeEach
  void listen() {
    resources
        .add(new PeerListener(Optional.empty(), new FixedHandler(response::join), Runnable::run))
        .listen(Address.of(address));
  }

  @AfterEach
  void close() {
    resources.close();
  }

  @Test
  void anonymous_connections_displace_only_each_other() throws IOException {
    response.complete(new MemberApi.Needed(false));
    Socket member = connect();
    assertThat(request(member)).contains("200 OK");

    Socket oldest = connect();
    for (int i = 0; i < PeerListener.MAX_ANONYMOUS; i++) {
      connect();
    }

    assertThat(request(connect())).contains("200 OK");
    assertThat(request(member)).contains("200 OK");
    assertThat(oldest.getInputStream().read()).isNegative();
  }

  @Test
  void a_bad_argument_is_not_reported_as_a_bug() throws IOException {
    response.completeExceptionally(new IllegalArgumentException("Meant for another member."));

    assertThat(request(connect())).contains("INPUT_MALFORMED");
  }

  @Test
  void a_bug_is_reported_without_its_message() throws IOException {
    response.completeExceptionally(new IllegalStateException("s3cret"));

    assertThat(request(connect())).contains("INTERNAL_ERROR").doesNotContain("s3cret");
  }

  @Test
  void an_oversized_request_is_authenticated_like_any_other() throws IOException {
    String oversized = "POST / HTTP/1.1\r\nHost: %s\r\nContent-Length: 1000000\r\n\r\n";
    Socket member = connect();
    Socket webPage = connect();

    member.getOutputStream().write(oversized.formatted("localhost").getBytes(UTF_8));
    webPage.getOutputStream().write(oversized.formatted("example.com").getBytes(UTF_8));

    assertThat(responseOn(member)).contains("REQUEST_MALFORMED");
    assertThat(webPage.getInputStream().read()).isNegative();
  }

  private Socket connect() throws IOException {
    Socket socket = resources.add(new Socket(address.getHost(), address.getPort()));
    socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
    return socket;
  }

  private static String request(Socket socket) throws IOException {
    socket.getOutputStream().write(REQUEST.getBytes(UTF_8));
    return responseOn(socket);
  }

  private static String responseOn(Socket socket) throws IOException {
    return new Scanner(socket.getInputStream(), UTF_8).useDelimiter("}").next();
  }
}
