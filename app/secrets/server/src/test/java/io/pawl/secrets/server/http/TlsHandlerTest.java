// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCounted;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.protocol.tls.TlsIdentity;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.Caller.Certificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handshakes in memory, between the JDK's client and each provider. */
@ParameterizedClass
@CsvSource({"BORINGSSL, TLSv1.3", "BORINGSSL, TLSv1.2", "JDK, TLSv1.3", "JDK, TLSv1.2"})
@Execution(ExecutionMode.CONCURRENT)
final class TlsHandlerTest {
  private final TlsProvider provider;
  private final String protocol;
  private final Path directory;
  private final TestCa clientCa;
  private final TestCa memberCa;
  private final Queue<Runnable> pool = new ArrayDeque<>();
  private final List<Connection> connections = new ArrayList<>();

  /** The server's certificate from each handshake that did not resume a session. */
  private final List<X509Certificate> presented = new ArrayList<>();

  private Server server;
  private Duration elapsed = Duration.ZERO;

  private record Server(
      Credentials credentials,
      Credentials members,
      TlsEngines engines,
      TlsHandler.Factory handlers) {}

  TlsHandlerTest(TlsProvider provider, String protocol, @TempDir Path directory)
      throws IOException {
    this.provider = provider;
    this.protocol = protocol;
    this.directory = directory;
    clientCa = provider.newCa(directory);
    memberCa = new TestCa(directory, "members-ca");
    server = newServer(TestCa.keys("EC", 256));
  }

  @AfterEach
  void close() {
    connections.forEach(Connection::close);
    server.engines().close();
  }

  @Test
  void a_client_without_a_certificate_is_still_anonymous_after_resumption() throws IOException {
    SslContext client = anonymous().build();

    assertThat(connect(client).provider()).isEqualTo(provider);
    assertThat(connect(client).handler.certificate()).isEmpty();
    assertThat(presented).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void the_name_membership_and_expiry_of_a_chain_survive_resumption(boolean isMember)
      throws IOException {
    TestCa issuer = (isMember ? memberCa : clientCa).intermediate("issuer", Duration.ofDays(1));
    TlsFiles files = withChain(issuer.issue("n2"), issuer, 1);
    long issuerExpiry =
        Credentials.of(files).current().chain().get(1).getNotAfter().toInstant().toEpochMilli();
    SslContext client = client(files);

    for (int i = 0; i < 3; i++) {
      assertThat(connect(client).handler.certificate())
          .contains(new Certificate("n2", isMember, issuerExpiry));
    }
    assertThat(presented).hasSize(1);
  }

  @Test
  void a_reload_ends_sessions_but_not_connections() throws IOException {
    SslContext client = client(clientCa.issue("billing"));
    Connection old = connect(client);
    KeyPair renewed = TestCa.keys("EC", 256);

    memberCa.issueForServer("n1", renewed);
    Deadline.await(() -> server.credentials().current().key().equals(renewed.getPrivate()));

    assertThat(connect(client).provider()).isEqualTo(provider);
    assertThat(presented).hasSize(2);
    assertThat(presented.get(1).getPublicKey()).isEqualTo(renewed.getPublic());
    old.echo();
  }

  @Test
  void removing_a_ca_ends_its_connections_in_both_directions_and_no_others() throws IOException {
    SslContext client = client(clientCa.issue("billing"));
    Connection requesting = connect(client);
    Connection watching = connect(client);
    Connection member = connect(client(memberCa.issue("n2")));
    Connection anonymous = connect(anonymous().build());
    TlsIdentity before = server.credentials().current();

    provider.newCa(directory);
    Deadline.await(() -> !server.credentials().current().equals(before));

    assertThatThrownBy(requesting::echo).hasStackTraceContaining("no longer trusted");
    assertThat(requesting.serverEnd.inboundMessages()).isEmpty();
    assertThat(watching.serverEnd.writeAndFlush(Unpooled.buffer().writeByte(1)).cause())
        .hasStackTraceContaining("no longer trusted");
    member.echo();
    anonymous.echo();
  }

  @Test
  void a_member_is_disconnected_once_its_ca_is_trusted_only_for_clients() throws IOException {
    Connection member = connect(client(memberCa.issue("n2")));
    assertThat(member.handler.certificate()).map(Certificate::isMember).contains(true);
    TlsIdentity before = server.members().current();

    // Only the members' CAs are reloaded, so the port as a whole still trusts the old one.
    var unused = new TestCa(directory, "members-ca");
    Deadline.await(() -> !server.members().current().equals(before));

    assertThatThrownBy(member::echo).hasStackTraceContaining("no longer trusted");
  }

  @Test
  void a_session_lasts_at_most_five_minutes() throws IOException {
    SslContext client = client(clientCa.issue("billing"));
    connect(client);
    elapsed = Duration.ofSeconds(299);
    connect(client);
    assertThat(presented).hasSize(1);

    if (provider == TlsProvider.BORINGSSL) {
      elapsed = Duration.ofMinutes(5);
      connect(client);
      assertThat(presented).hasSize(2);
    } else {
      // The JDK's clock cannot be replaced.
      assertThat(server.credentials().context().getServerSessionContext().getSessionTimeout())
          .isEqualTo(300);
    }
  }

  @Test
  void an_expired_forged_or_ambiguous_certificate_is_rejected() throws IOException {
    TestCa impostor = new TestCa(Files.createTempDirectory(directory, "impostor"), "ca");

    assertRejected(client(clientCa.issue("old", Duration.ofDays(-1))), "has expired");
    assertRejected(client(impostor.issue("ops")), "Signature does not match");
    assertRejected(client(clientCa.issue("billing,CN=ops")), "exactly one common name");
  }

  @Test
  void a_cipher_suite_without_aead_is_rejected() throws IOException {
    SslContext client =
        anonymous()
            .protocols("TLSv1.2")
            .ciphers(List.of("TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA"))
            .build();

    assertRejected(
        client, provider == TlsProvider.JDK ? "no cipher suites in common" : "NO_SHARED_CIPHER");
  }

  @ParameterizedTest
  @CsvSource({"RSA, 2048, true", "EC, 384, true", "EC, 521, false", "EdDSA, 255, false"})
  void the_jdk_serves_the_key_types_that_boringssl_cannot(
      String algorithm, int bits, boolean isSupported) throws IOException {
    KeyPair keys = TestCa.sharedKeys(algorithm, bits);
    TlsIdentity identity = Credentials.of(clientCa.issueForServer("billing", keys)).current();
    SslContext client = anonymous().keyManager(identity.key(), identity.chain()).build();
    server.engines().close();
    server = newServer(keys);

    Connection connection = connect(client);
    assertThat(connection.provider()).isEqualTo(isSupported ? provider : TlsProvider.JDK);
    assertThat(connection.handler.certificate()).map(Certificate::name).contains("billing");
  }

  @Test
  void boringssl_does_not_receive_an_ed25519_certificate_from_a_p256_ca() throws IOException {
    TlsIdentity identity =
        Credentials.of(clientCa.issueForServer("billing", TestCa.keys("EdDSA", 255))).current();
    SslContext client = anonymous().keyManager(identity.key(), identity.chain()).build();

    assertThat(connect(client).handler.certificate().isEmpty())
        .isEqualTo(provider == TlsProvider.BORINGSSL);
  }

  @Test
  void a_padded_chain_is_charged_for_and_limited() throws IOException {
    TestCa large = new TestCa(directory, "large");
    large.reissueWithPadding(4 << 10);
    SslContext padded = client(withChain(clientCa.issue("a"), large, 5));
    SslContext oversized = client(withChain(clientCa.issue("b"), large, 9));
    SslContext tooLong = client(withChain(clientCa.issue("d"), memberCa, 10));

    assertThat(connect(client(clientCa.issue("c"))).handler.footprint()).isZero();
    assertThat(connect(padded).handler.footprint()).isGreaterThan(12 << 10);
    assertRejected(tooLong, "exceeds the maximum");
    assertRejected(
        oversized, provider == TlsProvider.JDK ? "exceeds the maximum" : "EXCESSIVE_MESSAGE_SIZE");
  }

  @Test
  void the_pool_responds_to_a_client_hello_and_addresses_take_turns() throws IOException {
    SslContext client = anonymous().build();
    List<Connection> all = Stream.of("a", "a", "b").map(address -> open(client, address)).toList();
    all.forEach(Connection::transfer);
    assertThat(presented).isEmpty();

    pool.remove().run();
    pool.remove().run();

    all.forEach(each -> each.serverEnd.runPendingTasks());
    assertThat(all)
        .map(
            each ->
                each.serverEnd.outboundMessages().stream()
                    .anyMatch(sent -> ((ByteBuf) sent).isReadable()))
        .containsExactly(true, false, true);
  }

  @Test
  void only_boringssl_waits_for_a_turn_on_the_event_loop() throws IOException {
    SslContext client = anonymous().build();
    for (int i = 0; i < TlsHandler.Factory.LOOP_WINDOW; i++) {
      // Delivers the start of a record without running the event loop's tasks.
      open(client, "a").serverEnd.pipeline().fireChannelRead(Unpooled.buffer().writeByte(22));
    }

    open(client, "b").transfer();
    assertThat(pool).hasSize(1);
    open(client, "a").transfer();
    assertThat(pool).hasSize(provider == TlsProvider.BORINGSSL ? 1 : 2);
  }

  private void assertRejected(SslContext client, String reason) {
    assertThatThrownBy(() -> connect(client).handler.certificate()).hasStackTraceContaining(reason);
  }

  private static TlsFiles withChain(TlsFiles files, TestCa ca, int copies) throws IOException {
    Files.writeString(
        files.certificate(), Files.readString(ca.file()).repeat(copies), StandardOpenOption.APPEND);
    return files;
  }

  private Server newServer(KeyPair keys) {
    TlsFiles files = memberCa.issueForServer("n1", keys);
    Credentials credentials =
        Credentials.of(files.withAuthorities(clientCa.file(), memberCa.file()));
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return elapsed.toNanos();
          }
        };
    TlsEngines engines = new TlsEngines(credentials, ticker);
    Credentials members = Credentials.of(files);
    return new Server(
        credentials, members, engines, new TlsHandler.Factory(engines, members, pool::add, 1));
  }

  private SslContext client(TlsFiles files) throws SSLException {
    return anonymous().keyManager(files.certificate().toFile(), files.key().toFile()).build();
  }

  private SslContextBuilder anonymous() {
    return SslContextBuilder.forClient()
        .sslProvider(SslProvider.JDK)
        .keyStoreType("JKS")
        .protocols(protocol)
        .trustManager(new RecordingTrustManager());
  }

  private Connection open(SslContext client, String address) {
    Connection connection = new Connection(client, address);
    connections.add(connection);
    return connection;
  }

  private Connection connect(SslContext client) {
    Connection connection = open(client, "a");
    connection.echo();
    return connection;
  }

  private final class Connection {
    final EmbeddedChannel clientEnd = new EmbeddedChannel();
    final EmbeddedChannel serverEnd = new EmbeddedChannel();
    final TlsHandler handler;

    Connection(SslContext client, String address) {
      handler = server.handlers().create(serverEnd, Account.anonymous(address));
      serverEnd.freezeTime();
      clientEnd.freezeTime();
      serverEnd.pipeline().addLast(handler);
      clientEnd.pipeline().addLast(client.newHandler(clientEnd.alloc(), "127.0.0.1", 443));
    }

    TlsProvider provider() {
      return handler.engine() instanceof ReferenceCountedOpenSslEngine
          ? TlsProvider.BORINGSSL
          : TlsProvider.JDK;
    }

    /** Sends a byte to the server and back. */
    void echo() {
      clientEnd.writeAndFlush(Unpooled.buffer().writeByte(1));
      serverEnd.writeAndFlush(receive(serverEnd));
      receive(clientEnd).release();
    }

    private ByteBuf receive(EmbeddedChannel end) {
      for (int round = 0; end.inboundMessages().isEmpty(); round++) {
        assertThat(round).as("round trips").isLessThan(20);
        transfer();
        while (!pool.isEmpty()) {
          pool.remove().run();
        }
      }
      return end.readInbound();
    }

    void transfer() {
      move(clientEnd, serverEnd);
      move(serverEnd, clientEnd);
    }

    private static void move(EmbeddedChannel from, EmbeddedChannel to) {
      from.runPendingTasks();
      from.checkException();
      while (!from.outboundMessages().isEmpty()) {
        to.writeInbound(from.outboundMessages().remove());
      }
    }

    /** Also checks that the engine is released, however far the handshake got. */
    void close() {
      for (EmbeddedChannel end : List.of(clientEnd, serverEnd)) {
        end.pipeline().close();
        end.advanceTimeBy(1, TimeUnit.MINUTES);
        end.runPendingTasks();
        end.releaseOutbound();
      }
      if (handler.engine() instanceof ReferenceCounted engine) {
        assertThat(engine.refCnt()).isZero();
      }
    }
  }

  private final class RecordingTrustManager implements X509TrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
      presented.add(chain[0]);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
      throw new UnsupportedOperationException();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
