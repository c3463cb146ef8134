// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.base.CharMatcher;
import com.google.common.math.Quantiles;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/**
 * BoringSSL's memory in a real process. The heap is resident from the start, so all growth is
 * native.
 */
@Tag("throughput")
@EnabledOnOs(value = LINUX, disabledReason = "Needs /proc")
final class TlsMemoryTest {
  private static final int ROUNDS = 10;
  private static final int CONNECTIONS_PER_ROUND = 10_000;
  private static final int OPEN_CONNECTIONS = 1000;

  private final TestNode node;
  private final SslContext tls13 = client().build();
  private final SslContext tls12 = client().protocols("TLSv1.2").build();
  private final SslContext trusted;
  private final SslContext rejected;

  TlsMemoryTest(@TempDir Path directory) throws IOException {
    TestCa clientCa = new TestCa(directory, "ca");
    TestCa memberCa = new TestCa(directory, "members-ca");
    TlsFiles operator = clientCa.issue("ops").withAuthorities(memberCa.file());
    trusted = client(operator);
    rejected = client(clientCa.issue("two,CN=names"));
    node = new TestNode(directory, Credentials.of(operator).context());
    node.security =
        new Security(
            memberCa.issueForServer("n1").withAuthorities(clientCa.file()),
            memberCa.file(),
            Set.of("ops"),
            false);
    node.jvmOptions =
        List.of("-Xms256m", "-XX:+AlwaysPreTouch", "-Dio.netty.leakDetection.level=disabled");
    node.start();
  }

  @AfterEach
  void close() {
    node.close();
  }

  /** Compiled code also takes memory, but only now and then. A leak would show in every round. */
  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void closed_connections_leave_no_native_memory_behind() throws IOException {
    assertThat(node.output()).contains("uses BoringSSL");
    List<Long> growth = new ArrayList<>();

    for (int round = 0; round < ROUNDS; round++) {
      long before = residentBytes();
      churn(CONNECTIONS_PER_ROUND);
      growth.add(growthPerConnection(before, CONNECTIONS_PER_ROUND));
    }

    assertThat(Quantiles.median().compute(growth)).as("median of %s", growth).isLessThan(100);
  }

  @Test
  void an_open_connection_takes_less_than_32_kib_of_native_memory() throws IOException {
    List<Connection> open = new ArrayList<>();
    try {
      // These use up the memory that the process freed during startup.
      openMore(open);
      long before = residentBytes();

      openMore(open);

      assertThat(growthPerConnection(before, OPEN_CONNECTIONS)).isLessThan(32 << 10);
    } finally {
      for (Connection connection : open) {
        connection.close();
      }
    }
  }

  private void openMore(List<Connection> open) throws IOException {
    for (int i = 0; i < OPEN_CONNECTIONS; i++) {
      Connection connection = new Connection(trusted);
      open.add(connection);
      connection.request();
    }
  }

  private interface Behavior {
    void run(Connection connection) throws IOException;
  }

  private void churn(int connections) throws IOException {
    for (int i = 0; i < connections / 100; i++) {
      repeat(15, tls13, Connection::request);
      repeat(15, tls12, Connection::request);
      repeat(5, trusted, Connection::request);
      repeat(
          5, rejected, each -> assertThatThrownBy(each::request).hasStackTraceContaining("ALERT"));
      repeat(20, tls13, Connection::send);
      repeat(20, tls13, Connection::awaitServerHello);
      repeat(20, tls12, Connection::sendMalformedHello);
    }
  }

  private void repeat(int times, SslContext client, Behavior behavior) throws IOException {
    for (int i = 0; i < times; i++) {
      try (Connection connection = new Connection(client)) {
        behavior.run(connection);
      }
    }
  }

  private long growthPerConnection(long before, int connections) throws IOException {
    long growth = residentBytes() - before;
    System.out.printf(
        "Resident memory grew by %d bytes over %d connections.%n", growth, connections);
    return growth / connections;
  }

  private long residentBytes() throws IOException {
    String line =
        Files.readAllLines(Path.of("/proc/" + node.process().pid(), "status")).stream()
            .filter(each -> each.startsWith("RssAnon:"))
            .findFirst()
            .orElseThrow();
    return Long.parseLong(CharMatcher.inRange('0', '9').retainFrom(line)) << 10;
  }

  private static SslContext client(TlsFiles files) throws SSLException {
    return client().keyManager(files.certificate().toFile(), files.key().toFile()).build();
  }

  private static SslContextBuilder client() {
    return SslContextBuilder.forClient()
        .sslProvider(SslProvider.OPENSSL)
        .endpointIdentificationAlgorithm(null)
        .trustManager(InsecureTrustManagerFactory.INSTANCE);
  }

  /** A client that can stop at any step of a handshake. Closing it resets the connection. */
  private final class Connection implements AutoCloseable {
    private final Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
    private final EmbeddedChannel tls = new EmbeddedChannel();

    Connection(SslContext client) throws IOException {
      socket.setTcpNoDelay(true);
      socket.setSoLinger(true, 0);
      socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
      tls.pipeline().addLast(client.newHandler(tls.alloc()));
    }

    void request() throws IOException {
      tls.writeAndFlush(
          Unpooled.copiedBuffer("GET /readyz HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n", US_ASCII));
      while (tls.inboundMessages().isEmpty()) {
        send();
        ByteBuf received = Unpooled.buffer();
        assertThat(received.writeBytes(socket.getInputStream(), 4096)).isPositive();
        tls.writeInbound(received);
      }
    }

    void awaitServerHello() throws IOException {
      send();
      assertThat(socket.getInputStream().read()).isNotNegative();
    }

    void sendMalformedHello() throws IOException {
      socket.getOutputStream().write(new byte[] {22, 3, 1, 0, 5, 1, 0, 0, 1, 0});
      assertThat(socket.getInputStream().readAllBytes()).as("alert").isNotEmpty();
    }

    void send() throws IOException {
      ByteBuf flight = Unpooled.wrappedBuffer(tls.outboundMessages().toArray(ByteBuf[]::new));
      tls.outboundMessages().clear();
      socket.getOutputStream().write(ByteBufUtil.getBytes(flight));
      flight.release();
    }

    @Override
    public void close() throws IOException {
      socket.close();
      if (tls.isOpen()) {
        // Releases the engine without a close_notify.
        tls.pipeline().removeFirst();
      }
      tls.releaseInbound();
      tls.releaseOutbound();
    }
  }
}
