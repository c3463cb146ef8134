// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Nodes that listen on other addresses than those that they advertise, as in a container.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class AdvertisedAddressTest {
  private static final String UNRESOLVABLE = "pawl-0.pawl.invalid";

  @TempDir Path home;

  /// The DNS record of a pod may appear only once that pod is ready.
  @Test
  void a_sole_member_serves_under_a_name_that_neither_resolves_nor_is_in_its_certificate() {
    TestCa ca = new TestCa(home, "members");
    try (Nodes nodes = new Nodes(home, 1)) {
      String http = withHost(UNRESOLVABLE, nodes.http(0));
      NodeBuilder builder =
          nodes
              .builderWithTls(0, ca.issueForServer("n0"), ca)
              .advertise(withHost(UNRESOLVABLE, nodes.raft(0)), http)
              .peers(http);

      Node node = nodes.start(0, builder);

      node.awaitReady(TIMEOUT);
      join(Ledger.put(node.database(), "key", "value"));
      assertThat(node.database().members()).extracting(Member::address).containsExactly(http);
      assertThat(node.health().warnings())
          .filteredOn(it -> it.kind() == Warning.Kind.CERTIFICATE_INVALID)
          .singleElement()
          .extracting(Warning::message)
          .asString()
          .contains(UNRESOLVABLE);
    }
  }

  @Test
  void a_member_keeps_its_id_when_only_the_addresses_that_it_listens_on_change() {
    TestCa ca = new TestCa(home, "members");
    List<TlsFiles> files = List.of(ca.issueForServer("n0"), ca.issueForServer("n1"));
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll(node -> nodes.builderWithTls(node, files.get(node), ca));
      List<String> ids = nodes.memberIds(0);

      NodeBuilder onAllInterfaces =
          nodes
              .builderWithTls(1, files.get(1), ca)
              .listen(withHost("0.0.0.0", nodes.raft(1)), withHost("0.0.0.0", nodes.http(1)))
              .advertise(nodes.raft(1), nodes.http(1));
      nodes.start(1, onAllInterfaces).awaitReady(TIMEOUT);

      join(Ledger.put(nodes.database(1), "key", "value"));
      assertThat(nodes.memberIds(1)).isEqualTo(ids);
    }
  }

  @Test
  void a_member_whose_raft_address_has_changed_names_both_addresses() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll();
      nodes.stopAll();
      String moved = Nodes.addresses(1).get(0);

      nodes.start(1, nodes.builder(1).listen(moved, nodes.http(1)));

      assertThat(nodes.awaitProblem(1, "from %s to %s.".formatted(nodes.raft(1), moved)))
          .doesNotContain("copied");
    }
  }

  private static String withHost(String host, String address) {
    return address.replace("127.0.0.1", host);
  }
}
