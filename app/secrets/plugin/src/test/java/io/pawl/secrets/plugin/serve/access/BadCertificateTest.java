// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What the operator sees of certificates that members would refuse. */
@Tag("faults")
final class BadCertificateTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.pawl");
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getFormattedMessage());
        }
      };

  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void start() throws IOException {
    appender.start();
    logger.addAppender(appender);
    cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore");
  }

  @AfterEach
  void stop() throws IOException {
    logger.detachAppender(appender);
    cluster.close();
  }

  @Test
  void a_member_keeps_its_certificate_and_reports_a_renewal_without_its_host() {
    TestHttpClient member = cluster.member(0);
    assertThat(member.get("/metrics").body()).contains("pawl_certificate_warning 0.0");

    cluster.memberCa().issue("n1");

    Deadline.await(() -> member.get("/metrics").body().contains("pawl_certificate_warning 1.0"));
    assertThat(cluster.newClient(0).status().certificateWarning().orElseThrow())
        .contains("still uses the previous");
    assertThat(cluster.newClient(0).notReadyReason()).isEmpty();

    cluster.memberCa().issueForHost("n1");

    Deadline.await(() -> member.status().certificateWarning().isEmpty());
  }

  /** A single member has no peers, and its clients may know it by another name. */
  @Test
  void a_member_whose_certificate_lacks_its_advertised_host_starts_with_a_warning() {
    TestNode node = cluster.node(0);
    node.stop();
    node.bindHost = "127.0.0.1";
    node.advertiseHttp("localhost");

    node.start();

    assertThat(node.http().put("a", "content").statusCode()).isEqualTo(204);
    assertThat(node.http().status().certificateWarning().orElseThrow()).contains("localhost");
  }

  @Test
  void a_node_logs_why_a_handshake_with_a_peer_failed() throws IOException {
    TestNode member = cluster.node(0);
    TestCa otherCa = new TestCa(Files.createDirectory(directory.resolve("other")), "other");
    TlsFiles files = otherCa.issueForHost("n2").withAuthorities(cluster.clientCa().file());
    cluster.node(cluster.add("mvstore")).security =
        new Security(files, otherCa.file(), Set.of(), false);

    cluster.start(1);

    awaitLine("handshake with " + member.httpAddress(), "not signed by a trusted CA");

    TestHttpClient withoutCertificate =
        new TestHttpClient(
            member.listen.getPort(), Credentials.trusting(cluster.memberCa().file()));
    assertThat(withoutCertificate.isUp()).isFalse();

    awaitLine("handshake from", "on the member port failed");
  }

  private void awaitLine(String... parts) {
    Deadline.await(
        () -> "a line contains %s: %s".formatted(String.join(" and ", parts), lines),
        () -> lines.stream().anyMatch(line -> Stream.of(parts).allMatch(line::contains)));
  }
}
