// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.net.HostAndPort;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Which handshakes a node accepts on its Raft port and on its HTTP port.
final class MutualTlsTest {
  @TempDir static Path home;
  private static TestCa ca;
  private static Nodes nodes;

  /// The node has an RSA key, because the suites without forward secrecy need one.
  @BeforeAll
  static void start() {
    ca = new TestCa(home, "members");
    TlsFiles own = ca.issueForServer("n0", TestCa.sharedKeys("RSA", 2048));
    nodes = new Nodes(home, 1);
    nodes.startAll(node -> nodes.builderWithTls(node, own, ca));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  static List<Named<String>> ports() {
    return List.of(Named.of("Raft", nodes.raft(0)), Named.of("HTTP", nodes.http(0)));
  }

  @ParameterizedTest
  @MethodSource("ports")
  void a_peer_needs_a_certificate_that_the_members_ca_itself_has_issued(String address)
      throws Exception {
    TlsFiles foreign = ca.trustedBy(new TestCa(home, "others").issueForServer("n2"));
    TestCa subordinate = ca.intermediate("subordinate", Duration.ofDays(1));
    TlsFiles indirect = ca.trustedBy(subordinate.issueForServer("n3"));
    Files.writeString(indirect.certificate(), Files.readString(subordinate.file()), APPEND);

    sendRequest(address, Credentials.of(ca.issueForServer("n1")).context());

    assertRefused("no certificate", address, Credentials.trusting(ca.file()));
    assertRefused("another CA", address, Credentials.of(foreign).context());
    assertRefused("a subordinate CA", address, Credentials.of(indirect).context());
  }

  private static void assertRefused(String description, String address, SSLContext client) {
    assertThatIOException().as(description).isThrownBy(() -> sendRequest(address, client));
  }

  /// Returns after any response. In TLS 1.3, only a response shows that the server has agreed.
  private static void sendRequest(String address, SSLContext client)
      throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + address)).build();
    HttpClient.newBuilder().sslContext(client).build().send(request, BodyHandlers.discarding());
  }

  @ParameterizedTest
  @MethodSource("ports")
  void a_cipher_suite_needs_forward_secrecy_and_authenticated_encryption(String address) {
    assertThat(CipherSuite.values())
        .filteredOn(suite -> suite.isAcceptedAt(HostAndPort.fromString(address)))
        .containsExactly(CipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256);
  }

  /// Offers one suite in a TLS 1.2 ClientHello (RFC 5246). The message is encoded by hand, because
  /// the JDK's client does not offer a suite that the JDK has disabled.
  private enum CipherSuite {
    TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256("c02f"),
    TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA("c013"),
    TLS_RSA_WITH_AES_128_GCM_SHA256("009c");

    private static final byte ALERT = 21;
    private static final byte HANDSHAKE = 22;
    private static final byte HANDSHAKE_FAILURE = 40;

    private final String code;

    CipherSuite(String code) {
      this.code = code;
    }

    /// Returns true if the server continues the handshake, and false if it sends
    /// `handshake_failure`. Any other response fails the test.
    boolean isAcceptedAt(HostAndPort address) {
      // The record's type, version and length, and then an alert's level and description.
      byte[] response = new byte[7];
      try (Socket socket = new Socket(address.getHost(), address.getPort())) {
        socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
        socket.getOutputStream().write(clientHello());
        new DataInputStream(socket.getInputStream()).readFully(response);
      } catch (IOException e) {
        throw new AssertionError("No response to " + this, e);
      }
      if (response[0] == HANDSHAKE) {
        return true;
      }
      assertThat(response).startsWith(ALERT).endsWith(HANDSHAKE_FAILURE);
      return false;
    }

    private byte[] clientHello() {
      String supportedGroups = "000a" + vector(2, vector(2, "0017")); // secp256r1
      String signatureAlgorithms = "000d" + vector(2, vector(2, "0804")); // rsa_pss_rsae_sha256
      String body =
          "0303" // TLS 1.2
              + "00".repeat(32) // random
              + vector(1, "") // session ID
              + vector(2, code)
              + vector(1, "00") // no compression
              + vector(2, supportedGroups + signatureAlgorithms);
      String handshake = "01" + vector(3, body);
      return HexFormat.of().parseHex("160303" + vector(2, handshake));
    }

    /// Prefixes hexadecimal content with its length in bytes.
    private static String vector(int lengthBytes, String hex) {
      return HexFormat.of().toHexDigits(hex.length() / 2, 2 * lengthBytes) + hex;
    }
  }
}
