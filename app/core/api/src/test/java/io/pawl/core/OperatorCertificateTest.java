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
import io.pawl.domain.key.DekId;
import io.pawl.ports.log.Member;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator cannot act as a member, even with a certificate in a member's name. */
final class OperatorCertificateTest {
  private static final String KEY = "4111";

  private static TestCa ca;
  private static TlsFiles memberCertificate;
  private static TlsFiles operatorCertificate;
  private static Nodes nodes;
  private static HttpPeerTransport transport;
  private static PeerClient operator;
  private static MemberApi.MemberReport leader;
  private static String storedKey;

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
    Ledger.put(nodes.database(0), KEY, "token").join();
    try (RelayAttacker member = new RelayAttacker(memberCertificate, leader)) {
      storedKey = member.readFirstKey();
    }
  }

  @AfterAll
  static void stop() {
    transport.close();
    nodes.close();
  }

  @BeforeEach
  void restoreRow() {
    Ledger.put(nodes.database(0), KEY, "token").join();
  }

  /** The positive control. */
  @Test
  void the_certificate_of_the_member_itself_reads_a_key_and_removes_its_row() {
    try (RelayAttacker member = new RelayAttacker(memberCertificate, leader)) {
      member.remove(storedKey);
    }

    assertThat(storedKey).endsWith(KEY);
    assertThat(Ledger.get(nodes.database(0), KEY).join()).isEmpty();
  }

  @Test
  void the_raft_port_refuses_the_handshake_of_an_operator() {
    try (LoggedWarnings warnings = new LoggedWarnings("io.pawl.adapters.ratis.transport");
        RelayAttacker reader = new RelayAttacker(operatorCertificate, leader);
        RelayAttacker remover = new RelayAttacker(operatorCertificate, leader)) {
      assertThatThrownBy(reader::readFirstKey).isInstanceOf(StatusRuntimeException.class);
      assertThatThrownBy(() -> remover.remove(storedKey))
          .isInstanceOf(StatusRuntimeException.class);

      assertThat(warnings.await("The certificate of n0 is client-only")).hasSize(1);
      assertThat(Ledger.get(nodes.database(0), KEY).join()).contains("token");
    }
  }

  @Test
  void a_certificate_that_is_not_client_only_cannot_relay_in_the_name_of_another_node() {
    try (LoggedWarnings warnings = new LoggedWarnings("io.pawl.adapters.ratis.relay");
        RelayAttacker alice = new RelayAttacker(ca.issueForServer("alice"), leader)) {
      assertThatThrownBy(alice::readFirstKey).hasMessageContaining("NOT_PERMITTED");
      assertThatThrownBy(() -> alice.remove(storedKey)).hasMessageContaining("NOT_PERMITTED");

      assertThat(warnings.await("Refused a request that alice")).hasSize(1);
      assertThat(Ledger.get(nodes.database(0), KEY).join()).contains("token");
    }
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
    Member member = leader.toStatus().member();
    String address = leader.address();
    String cluster = leader.cluster().orElseThrow();
    return switch (route) {
      case STATUS -> operator.status(member);
      case MEMBERS -> operator.members(address);
      case JOIN ->
          operator.join(
              address,
              new MemberApi.JoinRequest(
                  cluster, "n0-1", "a:1", "a:2", /* member= */ false, /* supportedVersion= */ 6),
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
