// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.ExposedLog;
import io.pawl.core.Node;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lists more writers than one response holds.
@Tag("faults")
final class ManyWritersTest {
  private static final Incarnation INCARNATION = new Incarnation(1, 2);

  @Test
  void every_writer_is_listed_once_and_in_order_across_pages(@TempDir Path home) {
    List<NodeId> writers =
        LongStream.concat(LongStream.range(0, 300), LongStream.of(NodeSlot.MAX))
            .mapToObj(slot -> new NodeId((1L << 32) | slot))
            .toList();
    try (ApplicationCluster cluster = new ApplicationCluster(home, 1)) {
      ExposedLog log = new ExposedLog();
      cluster.startAll(n -> log.installIn(cluster.builder(n)));
      Node node = cluster.node(0);
      DekId key = new DekId(node.database().keys().active(Purpose.RAFT));

      for (NodeId writer : writers) {
        Register command =
            new Register(new Registration(key, writer, new LocalEpoch(7), INCARNATION));
        Proposal proposal = new Proposal(new RequestId(0, writer.bits()), command);
        Deadline.await(() -> log.propose(proposal) instanceof Result.Done);
      }

      Output listing = cluster.run("writers", "list", "--dek=" + key);

      // The member may have registered itself too.
      assertThat(listing.out().lines().filter(line -> line.endsWith(INCARNATION.toString())))
          .map(line -> line.split(" +", -1)[2])
          .containsExactlyElementsOf(writers.stream().map(NodeId::toString).toList());
    }
  }

  /// An empty list would make a mistyped ID pass for a key that nobody has used.
  @Test
  void a_key_that_never_existed_is_refused(@TempDir Path home) {
    try (ApplicationCluster cluster = new ApplicationCluster(home, 1)) {
      cluster.startAll(cluster::builder);

      assertThat(cluster.run("writers", "list", "--dek=12345").err()).contains("KEY_UNKNOWN");
    }
  }
}
