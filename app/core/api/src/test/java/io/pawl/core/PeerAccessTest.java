// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import com.google.common.net.HostAndPort;
import io.pawl.core.internal.node.peers.HttpPeerTransport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Who may use the listener of a node on its own.
@Execution(ExecutionMode.CONCURRENT)
final class PeerAccessTest {
  @TempDir Path home;

  @Test
  void with_tls_only_members_are_served_and_only_in_their_own_name() {
    TestCa ca = new TestCa(home, "members");
    TlsFiles own = ca.issueForServer("n0");
    TlsFiles foreign = ca.trustedBy(new TestCa(home, "others").issueForServer("n1"));
    PeerClient member =
        new PeerClient(new HttpPeerTransport(Credentials.of(ca.issueForServer("n2")).context()));
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.expect(TestStates.CLUSTER.database().toString());
      nodes.start(0, nodes.builderWithTls(0, own, ca));
      String address = nodes.http(0);

      Deadline.await(() -> getsAResponse(member, address));
      assertThat(
              List.of(
                  new PeerClient(new HttpPeerTransport(null)),
                  new PeerClient(new HttpPeerTransport(Credentials.trusting(ca.file()))),
                  new PeerClient(new HttpPeerTransport(Credentials.of(foreign).context()))))
          .noneMatch(stranger -> getsAResponse(stranger, address));
      String cluster = TestStates.CLUSTER.toString();
      assertThatThrownBy(
              member.join(
                      address,
                      new MemberApi.JoinRequest(cluster, "n1-1", "a:1", "a:2", false, 4),
                      List.of())
                  ::join)
          .hasMessageContaining("member certificate of n1");
      assertThatThrownBy(
              member.requestPromise(
                      new RaftMember("n0-1", address, address),
                      new MemberApi.PromiseRequest(cluster, "n1"))
                  ::join)
          .hasMessageContaining("member certificate of n1");
    }
  }

  @Test
  void a_ca_under_the_member_ca_does_not_issue_members() throws IOException {
    TestCa ca = new TestCa(home, "members");
    TlsFiles own = ca.issueForServer("n0");
    TestCa clients = ca.intermediate("clients", Duration.ofDays(1));
    TlsFiles files = ca.trustedBy(clients.issueForServer("n1"));
    Files.writeString(files.certificate(), Files.readString(clients.file()), APPEND);
    PeerClient client = new PeerClient(new HttpPeerTransport(Credentials.of(files).context()));
    PeerClient member =
        new PeerClient(new HttpPeerTransport(Credentials.of(ca.issueForServer("n2")).context()));
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.expect(TestStates.CLUSTER.database().toString());
      nodes.start(0, nodes.builderWithTls(0, own, ca));
      String address = nodes.http(0);
      Deadline.await(() -> getsAResponse(member, address));

      assertThat(getsAResponse(client, address)).isFalse();
    }
  }

  @Test
  @Tag("faults")
  void an_open_connection_does_not_outlive_its_certificate() throws Exception {
    TestCa ca = new TestCa(home, "members");
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes
          .start(0, nodes.builderWithTls(0, ca.issueForServer("n0"), ca))
          .awaitReady(Deadline.TIMEOUT);
      Credentials expiring = Credentials.of(ca.issue("n1", Duration.ofSeconds(6)));
      HttpClient client = HttpClient.newBuilder().sslContext(expiring.context()).build();
      HttpRequest status =
          HttpRequest.newBuilder(URI.create("https://" + nodes.http(0) + "/v1/status")).build();
      Callable<Integer> request = () -> client.send(status, BodyHandlers.discarding()).statusCode();

      // Frequent requests keep the first connection open.
      assertThat(request.call()).isEqualTo(200);
      Deadline.await(() -> "a request fails", () -> catchThrowable(request::call) != null);

      assertThat(Instant.now()).isAfter(expiring.expiry());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, Accept, true",
    "localhost, Origin, false",
    "rebound.example, Accept, false"
  })
  void without_tls_a_web_page_is_not_served(String host, String header, boolean isServed)
      throws IOException {
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.start(0);
      try (Socket socket =
          new Socket(
              InetAddress.getLoopbackAddress(), HostAndPort.fromString(nodes.http(0)).getPort())) {
        socket
            .getOutputStream()
            .write(
                "GET /v1/status HTTP/1.1\r\nHost: %s\r\n%s: x\r\n\r\n"
                    .formatted(host, header)
                    .getBytes(UTF_8));

        assertThat(socket.getInputStream().read() >= 0).isEqualTo(isServed);
      }
    }
  }

  /// Whether a node that has no cluster yet tells this caller so.
  private static boolean getsAResponse(PeerClient caller, String address) {
    return caller
        .status(address, Deadline.TIMEOUT)
        .handle((status, failure) ->
            failure != null
                && Throwables.getRootCause(failure) instanceof Fault refusal
                && refusal.sentinel() == ClusterError.NOT_INITIALIZED)
        .join();
  }
}
