// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.node.peers.HttpPeerTransport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An operator cannot act as a member, even with a certificate in a member's name.
final class OperatorCertificateTest {
  private static final Duration PERIOD = Duration.ofDays(1);

  /// Changes to the key ring are not sealed, so TLS is all that protects them.
  private static final Command KEY_CHANGE = new KeyChange.ScheduleRotation(PERIOD.toMillis());

  private static TestCa ca;
  private static TlsFiles memberCertificate;
  private static TlsFiles operatorCertificate;
  private static Nodes nodes;
  private static HttpPeerTransport transport;
  private static PeerClient operator;
  private static MemberApi.MemberReport leader;

  @BeforeAll
  static void start(@TempDir Path home) {
    ca = new TestCa(home, "members");
    memberCertificate = ca.issueForServer("n0");
    operatorCertificate = ca.issueForOperator("n0");
    nodes = new Nodes(home, 1);
    nodes.startAll(n -> nodes.builderWithTls(n, memberCertificate, ca).disableOperatorRoutes());
    transport = new HttpPeerTransport(Credentials.of(operatorCertificate).context());
    operator = new PeerClient(transport);
    leader = operator.members(nodes.http(0)).join().members().get(0);
  }

  @AfterAll
  static void stop() {
    transport.close();
    nodes.close();
  }

  @BeforeEach
  void cancelSchedule() {
    nodes.database(0).keys().scheduleRotation(Duration.ZERO);
  }

  /// The positive control.
  @Test
  void the_certificate_of_the_member_itself_suffices_to_change_the_rotation_schedule() {
    try (RelayAttacker member = new RelayAttacker(memberCertificate, leader)) {
      assertThat(member.propose(KEY_CHANGE)).isEmpty();
    }

    assertThat(rotationPeriod()).isEqualTo(PERIOD);
  }

  @Test
  void the_raft_port_refuses_the_handshake_of_an_operator() {
    try (LoggedWarnings warnings = new LoggedWarnings("io.pawl.adapters.ratis.transport");
        RelayAttacker first = new RelayAttacker(operatorCertificate, leader);
        RelayAttacker second = new RelayAttacker(operatorCertificate, leader)) {
      for (RelayAttacker attacker : List.of(first, second)) {
        assertThatThrownBy(() -> attacker.propose(KEY_CHANGE))
            .isInstanceOf(StatusRuntimeException.class);
      }

      assertThat(warnings.await("The certificate of n0 is client-only")).hasSize(1);
      assertThat(rotationPeriod()).isZero();
    }
  }

  @Test
  void a_certificate_that_is_not_client_only_cannot_relay_in_the_name_of_another_node() {
    try (LoggedWarnings warnings = new LoggedWarnings("io.pawl.adapters.ratis.relay");
        RelayAttacker alice = new RelayAttacker(ca.issueForServer("alice"), leader)) {
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThat(alice.propose(KEY_CHANGE)).map(Sentinel::name).contains("NOT_PERMITTED");
      }

      assertThat(warnings.await("Refused a request that alice")).hasSize(1);
      assertThat(rotationPeriod()).isZero();
    }
  }

  private static Duration rotationPeriod() {
    return nodes.database(0).keys().rotationPeriod();
  }

  @Test
  void an_operator_may_use_the_routes_of_members_only_for_monitoring() {
    try (LoggedWarnings warnings = new LoggedWarnings("io.pawl.core.internal.node.peers")) {
      for (PeerRoute route : PeerRoute.values()) {
        CompletableFuture<?> response = callAsOperator(route);
        if (route == PeerRoute.STATUS || route == PeerRoute.MEMBERS) {
          assertThat(response).succeedsWithin(Deadline.TIMEOUT);
        } else {
          assertThatThrownBy(response::join, "%s", route).hasMessageContaining("Only a member");
        }
      }

      assertThat(warnings.await("from operator n0 at 127.0.0.1")).hasSize(1);
    }
  }

  private static CompletableFuture<?> callAsOperator(PeerRoute route) {
    RaftMember member = leader.toStatus().member();
    String address = leader.address();
    String cluster = leader.cluster().orElseThrow();
    return switch (route) {
      case STATUS -> operator.status(member);
      case MEMBERS -> operator.members(address);
      case JOIN ->
          operator.join(
              address,
              new MemberApi.JoinRequest(
                  cluster,
                  "n0-1",
                  "a:1",
                  "a:2",
                  /* member= */ false,
                  ClusterVersion.SUPPORTED.value()),
              List.of());
      case DIGEST -> operator.digest(member, 1);
      case KEY_RING -> operator.keyRing(address);
      case KEY_NEEDED -> operator.needsKey(member, new DekId(1));
      case COMPACTION -> operator.compact(member);
      case ERASURE -> operator.erase(member);
      case PROMISE -> operator.requestPromise(member, new MemberApi.PromiseRequest(cluster, "n0"));
    };
  }
}
