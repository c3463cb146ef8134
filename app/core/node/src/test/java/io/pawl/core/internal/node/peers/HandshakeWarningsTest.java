// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.net.HostAndPort;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Both ends log why a handshake fails, although not for each of a peer's attempts.
final class HandshakeWarningsTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger(getClass().getPackageName());
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final HostAndPort address =
      HostAndPort.fromParts("127.0.0.1", PortRange.OF_THIS_JVM.next());

  @TempDir Path home;

  @BeforeEach
  void captureLog() {
    log.start();
    logger.setLevel(Level.WARN);
    logger.addAppender(log);
  }

  @AfterEach
  void releaseLog() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  @Test
  void a_listener_with_another_ca_is_logged_once() {
    TestCa others = new TestCa(home, "others");

    failThreeHandshakes(new TestCa(home, "members"), Credentials.trusting(others.file()));

    assertThat(linesWith("handshake with " + address)).hasSize(1);
  }

  @Test
  void a_client_without_a_certificate_is_logged_once() {
    TestCa members = new TestCa(home, "members");

    failThreeHandshakes(members, Credentials.trusting(members.file()));

    assertThat(linesWith("on %s failed".formatted(Address.of(address)))).hasSize(1);
  }

  private void failThreeHandshakes(TestCa members, SSLContext client) {
    Credentials own = Credentials.of(members.issueForServer("n0"));
    try (PeerListener listener =
            new PeerListener(
                Optional.of(own),
                new FixedHandler(() -> new MemberApi.Needed(false)),
                Runnable::run);
        HttpPeerTransport transport = new HttpPeerTransport(client)) {
      listener.listen(Address.of(address));
      PeerClient peer = new PeerClient(transport);
      for (int i = 0; i < 3; i++) {
        assertThat(peer.status(address.toString(), Deadline.TIMEOUT)).failsWithin(Deadline.TIMEOUT);
      }
    }
  }

  private List<String> linesWith(String text) {
    synchronized (log) {
      return log.list.stream()
          .map(ILoggingEvent::getFormattedMessage)
          .filter(line -> line.contains(text))
          .toList();
    }
  }
}
