// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.succession;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Guard;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.InMemoryStore;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.access.AccessSlice;
import io.pawl.secrets.server.state.access.Premise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SuccessionTest {
  private static final Catalog CATALOG =
      new Catalog(List.of(new AccessSlice(), new SuccessionSlice()));
  private static final ClusterId CLUSTER = new ClusterId(1, 2);
  private static final String CLUSTER_HEX = "00000000000000010000000000000002";
  private static final String SUCCESSOR = CLUSTER_HEX + "00026e31";
  private static final String PREDECESSORS = "01" + CLUSTER_HEX + "000100026e31";
  private static final Command HAND_OVER = decode("1a0201" + SUCCESSOR);
  private static final Command TAKE_OVER = decode("1a0202" + PREDECESSORS);

  private final StateMachine machine = new StateMachine(CATALOG.state(OrderedBytes.EMPTY));
  private long requests;

  @BeforeEach
  void upgrade() {
    apply(new Upgrade(ClusterVersion.V2, List.of()), Guard.NONE).orThrow();
  }

  /** Part of cluster version 2. The golden histories cannot contain a command that ends them. */
  @Test
  void the_commands_and_rows_keep_their_bytes() {
    assertFormat(HAND_OVER, "1a0201", "!successor", SUCCESSOR);
    assertFormat(TAKE_OVER, "1a0202", "!predecessors", PREDECESSORS);
  }

  private void assertFormat(Command command, String header, String key, String row) {
    assertThat(command.encode().toHex()).isEqualTo(header + row);
    apply(command, Guard.NONE).orThrow();
    assertThat(machine.state().get(Bytes.utf8(key))).contains(Bytes.ofHex(row));
  }

  @Test
  void a_delayed_handover_is_refused_once_its_restore_has_been_abandoned() {
    List<Premise> premises = new ArrayList<>();
    assertThat(Premise.recording(machine.state(), premises::add).get(SuccessionSlice.FENCE))
        .isEmpty();

    apply(decode("1a0203"), Guard.NONE).orThrow();

    assertThat(apply(HAND_OVER, new AccessGuard.ByPremises(0, premises, Optional.empty())))
        .isInstanceOf(Result.Refused.class);
    assertThat(machine.state().counter(Bytes.utf8("!restore-fence"))).isEqualTo(2);
  }

  @Test
  void a_copy_neither_waits_for_a_successor_nor_replaces_another_cluster() {
    apply(TAKE_OVER, Guard.NONE).orThrow();
    apply(HAND_OVER, Guard.NONE).orThrow();
    assertThat(SuccessionSlice.originalCluster(machine.state())).contains(CLUSTER);
    InMemoryStore backup = new InMemoryStore();
    backup.commit(machine.pendingWrites());
    StateMachine copy = new StateMachine(CATALOG.state(backup));

    copy.restore(tx -> {}, true);

    assertThat(copy.state().get(Bytes.utf8("!successor"))).isEmpty();
    assertThat(SuccessionSlice.originalCluster(copy.state())).isEmpty();
  }

  private static Command decode(String hex) {
    return CATALOG.decodeCommand(Bytes.ofHex(hex)).orElseThrow();
  }

  private Result apply(Command command, Guard guard) {
    return machine.apply(new Proposal(new RequestId(0, 0, ++requests), command, guard));
  }
}
