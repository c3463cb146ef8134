// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.PinnedCertificates.SHORT_LIVED;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Result;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
final class TlsTest {
  @TempDir static Path certificates;
  private static PinnedCertificates pinned;

  @TempDir Path directory;

  @BeforeAll
  static void create() throws Exception {
    pinned =
        PinnedCertificates.create(
            certificates, "n1", "n2", "stranger", "n1" + SHORT_LIVED, "n2" + SHORT_LIVED);
  }

  @Test
  void only_a_node_with_a_trusted_certificate_becomes_a_member() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 2)) {
      Map<Integer, String> names = cluster.ports();
      cluster.start("n1", pinned.context("n1", names));
      cluster.start("n2", pinned.context("stranger", names));
      cluster.awaitLeader();
      assertThatThrownBy(() ->
              cluster
                  .log("n1")
                  .join(new Applicant(cluster.member("n2"), ClusterVersion.INITIAL, false))
                  .join())
          .hasMessageContaining("MEMBERS_CHANGING");
      await(() -> cluster.hasFailedToJoin("n2"));
      assertThat(cluster.log("n1").members()).hasSize(1);

      cluster.stop("n2");
      cluster.start("n2", pinned.context("n2", names));
      cluster.join("n2");
      cluster.append(1);
      cluster.awaitSameState();

      assertThat(cluster.applier("n2").proposals()).containsExactly(1L);
    }
  }

  /// Covers the leader's AppendEntries streams (n1) and the follower's relay connection (n2).
  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void a_member_is_disconnected_when_its_certificate_expires_and_reconnects_after_renewal(
      String expiring) throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 2)) {
      Map<Integer, String> names = cluster.ports();
      RenewableContext tls = new RenewableContext(pinned.context(expiring + SHORT_LIVED, names));
      for (String name : List.of("n1", "n2")) {
        cluster.start(name, name.equals(expiring) ? tls.context() : pinned.context(name, names));
      }
      cluster.join("n2");
      RatisLog log = cluster.log(expiring);
      await(() -> log.propose(TestCluster.proposal(1)).join() instanceof Result.Done);

      cluster.setClockAhead(Duration.ofDays(2));

      assertThat(log.propose(TestCluster.proposal(2)).join()).isNotInstanceOf(Result.Done.class);
      assertThat(log.readBarrier().join()).isFalse();
      assertThat(cluster.applier("n1").proposals()).doesNotContain(2L);

      tls.renew(pinned.context(expiring, names));

      await(() -> log.propose(TestCluster.proposal(3)).join() instanceof Result.Done);
      await(() -> log.readBarrier().join());
    }
  }

  @Test
  @Tag("faults")
  void a_stalled_handshake_times_out() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      SSLContext tls = pinned.context("n1", cluster.ports());
      cluster.start("n1", tls);
      RaftMember member = cluster.log("n1").members().get(0);

      assertThat(firstByteFrom(member)).isEqualTo(-1);
    }
  }

  @Test
  @Tag("faults")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "Needs a second loopback address.")
  void a_flood_of_handshakes_displaces_only_those_from_its_own_address() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1);
        ResourceStack sockets = new ResourceStack()) {
      cluster.start("n1", pinned.context("n1", cluster.ports()));
      HostAndPort address = HostAndPort.fromString(cluster.member("n1").address());
      Socket bystander =
          sockets.add(
              new Socket(
                  address.getHost(), address.getPort(), InetAddresses.forString("127.0.0.2"), 0));
      Socket oldest = sockets.add(new Socket(address.getHost(), address.getPort()));

      for (int i = 0; i < 512; i++) {
        sockets.add(new Socket(address.getHost(), address.getPort()));
      }

      oldest.setSoTimeout(Deadline.TIMEOUT_MILLIS);
      assertThat(oldest.getInputStream().read()).isEqualTo(-1);
      bystander.setSoTimeout(100);
      assertThatThrownBy(bystander.getInputStream()::read)
          .isInstanceOf(SocketTimeoutException.class);
    }
  }

  /// Connects and reads without starting a handshake.
  private static int firstByteFrom(RaftMember member) throws IOException {
    HostAndPort address = HostAndPort.fromString(member.address());
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
      return socket.getInputStream().read();
    }
  }
}
