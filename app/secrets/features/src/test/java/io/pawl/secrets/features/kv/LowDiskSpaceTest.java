// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static io.pawl.secrets.features.kv.ValueFixtures.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.node.capacity.CapacityCheck;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.OperatorWording;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.RowCount;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.MarkKind;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Delete;
import io.pawl.secrets.features.kv.state.ValueChange.Mark;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.service.cluster.ClientShortagePolicy;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which commands of the features the leader admits while a member is below its disk reserve. */
final class LowDiskSpaceTest {
  private static final DiskSpace AMPLE = new DiskSpace(100, 100);
  private static final DiskSpace LOW = new DiskSpace(50, 100);
  private static final ValueName NAME = new ValueName("app/a");

  private final ScriptedFollower cluster = new ScriptedFollower(List.of(KV));
  private final ValueWrites writes = cluster.member.server.require(ValueWrites.class);
  private DiskSpace space = LOW;
  private final CapacityCheck capacity =
      new CapacityCheck(
          "n1",
          () -> space,
          () -> new RowCount(0, 1, 0),
          new ClientShortagePolicy(),
          OperatorWording.INSTANCE);
  private long requests;

  /** Fills the history, so that another put would evict a version. */
  @BeforeEach
  void storeValue() {
    for (int i = 0; i < ValueSettings.DEFAULT_VERSIONS; i++) {
      cluster.succeed(writes.put(edit()));
    }
  }

  private static Edit.Store edit() {
    return new Edit.Store(path(NAME.value()), Condition.NONE, "", Bytes.EMPTY);
  }

  private Proposal byClient(Command command) {
    return new Proposal(new RequestId(0, 7, ++requests), command);
  }

  private String outcome(Proposal proposal) {
    return capacity
        .admit(proposal, cluster.leader.readableState())
        .map(result -> result instanceof Refused refused ? refused.sentinel().name() : "replayed")
        .orElse("appended");
  }

  @Test
  void nothing_that_a_client_can_repeat_is_appended() {
    cluster.commitElsewhere(write(new Mark(NAME, MarkKind.DESTROY, List.of(2L))));
    List<Command> commands =
        List.of(
            cluster.commandOf(writes.put(edit())),
            write(new Undo(NAME, Condition.NONE)),
            write(new Delete(NAME, Condition.NONE, false)),
            write(new Delete(NAME, Condition.ABSENT, true)),
            write(new Delete(new ValueName("none"), Condition.NONE, true)),
            write(new Mark(NAME, MarkKind.DELETE, List.of(1L))),
            write(new Mark(NAME, MarkKind.RESTORE, List.of(1L))),
            write(new Mark(NAME, MarkKind.DESTROY, List.of(2L, 99L))));

    assertThat(commands).map(it -> outcome(byClient(it))).containsOnly("DISK_SPACE_LOW");
    space = AMPLE;
    assertThat(commands).map(it -> outcome(byClient(it))).containsOnly("appended");
  }

  @Test
  void expired_secret_ids_and_login_flows_are_swept() {
    assertThat(List.of(new SecretIdChange.Sweep(0, List.of()), new FlowChange.Sweep(List.of())))
        .map(it -> outcome(byClient(it)))
        .containsOnly("appended");
  }

  @Test
  void destroying_a_version_and_purging_the_value_are_appended() {
    Proposal destroy = byClient(write(new Mark(NAME, MarkKind.DESTROY, List.of(1L))));

    assertThat(outcome(destroy)).isEqualTo("appended");
    cluster.commit(destroy);
    assertThat(outcome(byClient(write(new Delete(NAME, Condition.NONE, true)))))
        .isEqualTo("appended");
  }

  @Test
  void a_purge_is_judged_at_its_own_time_because_versions_expire() {
    ValueSettings expiring = new ValueSettings(0, false, 1000);
    Write put = (Write) cluster.commandOf(writes.put(edit()));
    cluster.commitElsewhere(new Write(put.at(), expiring, put.changes()));
    long expiry = expiring.expiry(put.at());
    Delete ifCurrent = new Delete(NAME, new Condition(cluster.leader.revision()), true);
    Delete ifAbsent = new Delete(NAME, Condition.ABSENT, true);

    assertThat(outcome(byClient(new Write(expiry + 1, List.of(ifCurrent)))))
        .isEqualTo("DISK_SPACE_LOW");
    assertThat(outcome(byClient(new Write(expiry - 1, List.of(ifAbsent)))))
        .isEqualTo("DISK_SPACE_LOW");
    assertThat(outcome(byClient(new Write(expiry + 1, List.of(ifAbsent))))).isEqualTo("appended");
  }
}
