// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.node.capacity.CapacityCheck;
import io.pawl.core.internal.replica.ScriptedLog;
import io.pawl.core.internal.replica.ScriptedPeers;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.OperatorWording;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.Report;
import io.pawl.ports.peers.RowCount;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.token.Token;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ClientShortagePolicyTest {
  private static final DiskSpace AMPLE = new DiskSpace(100, 100);
  private static final DiskSpace LOW = new DiskSpace(50, 100);

  private static final RowCount FEW_ROWS = new RowCount(99, 100, 0);
  private static final RowCount TOO_MANY_ROWS = new RowCount(100, 100, 0);
  private static final Bytes ROW = Bytes.utf8("!row");
  private static final Command WRITE = new Removal(Priority.ROUTINE);
  private static final Command PURGE = new Removal(Priority.PURGE);

  private final ScriptedLog log =
      new ScriptedLog(
          Server.catalogOf(List.of()).with(schema -> schema.tables(List.of(TableSpec.index(ROW)))));
  private final State state = log.leader.readableState();
  private final ScriptedPeers.Peer follower = new ScriptedPeers().n2;
  private DiskSpace space = AMPLE;

  private final CapacityCheck capacity =
      new CapacityCheck(
          "n1", () -> space, () -> FEW_ROWS, new ClientShortagePolicy(), OperatorWording.INSTANCE);
  private long requests;

  @BeforeEach
  void bootstrap() {
    log.commitElsewhere(KeyFixtures.bootstrap(KeyFixtures.STORAGE, KeyFixtures.RAFT));
    storeRow();
  }

  @ParameterizedTest
  @CsvSource({
    // free, rows, overhead, the lowest priority that is admitted, the refusal of the others
    "100, 99, 25, ROUTINE,",
    "100, 99, 26, CREDENTIAL, ROW_LIMIT_REACHED",
    "100, 100, 0, CREDENTIAL, ROW_LIMIT_REACHED",
    "100, 110, 24, CREDENTIAL, ROW_LIMIT_REACHED",
    "100, 110, 25, RESTORE, ROW_LIMIT_REACHED",
    "50, 99, 0, PURGE, DISK_SPACE_LOW",
    "49, 99, 0, REVOCATION, DISK_SPACE_LOW",
    "49, 100, 0, REVOCATION, DISK_SPACE_LOW",
  })
  void as_any_member_fills_up_commands_are_refused_in_the_order_of_their_priority(
      long free, long count, long overhead, Priority lowest, @Nullable String refusal) {
    observe(new DiskSpace(free, 100), new RowCount(count, 100, overhead));

    for (Priority priority : Priority.values()) {
      Proposal proposal = byClient(new Removal(priority));
      assertThat(outcome(proposal))
          .as("%s", priority)
          .isEqualTo(priority.compareTo(lowest) >= 0 ? "appended" : refusal);
      log.commit(proposal);
      storeRow();
    }
    assertThat(capacity.writesRefused().isPresent()).isEqualTo(lowest != Priority.ROUTINE);
  }

  @Test
  void a_purge_that_removes_nothing_is_not_appended() {
    space = LOW;
    log.commitElsewhere(PURGE);

    assertThat(outcome(byClient(PURGE))).isEqualTo("DISK_SPACE_LOW");
  }

  @Test
  void a_purge_that_would_be_settled_without_effect_is_not_appended() {
    space = LOW;
    Proposal earlier = byClient(PURGE);
    log.commit(earlier);
    storeRow();

    assertThat(outcome(earlier)).isEqualTo("replayed");
    assertThat(outcome(new Proposal(new RequestId(999, 0, 0), PURGE))).isEqualTo("NO_LEADER");
    AccessGuard.Bearer unknown = new AccessGuard.Bearer(Token.digestOf("unknown"), 0);
    assertThat(
            outcome(
                new Proposal(
                    new RequestId(0, 0, 0),
                    PURGE,
                    new AccessGuard(List.of(), Optional.of(unknown)))))
        .isEqualTo("AUTHORIZATION_STALE");
  }

  @ParameterizedTest
  @EnumSource(names = {"PURGE", "REVOCATION"})
  void only_one_of_several_concurrent_removals_is_appended(Priority priority) {
    space = LOW;
    Command removal = new Removal(priority);
    Proposal first = byClient(removal);
    assertThat(outcome(first)).isEqualTo("appended");
    assertThat(outcome(byClient(removal))).isEqualTo("NO_LEADER");

    log.commit(first);
    storeRow();
    assertThat(outcome(byClient(removal))).isEqualTo("appended");

    capacity.observe(List.of());
    assertThat(outcome(byClient(removal)))
        .as("while the first is in flight")
        .isEqualTo("NO_LEADER");
    capacity.observe(List.of());
    assertThat(outcome(byClient(removal))).as("after the first was lost").isEqualTo("appended");
  }

  @Test
  void a_row_count_that_may_precede_a_restore_causes_a_retry_instead_of_a_refusal() {
    observe(AMPLE, TOO_MANY_ROWS);
    // Like the last step of a restore, this changes the rules.
    log.commitElsewhere(AccessFixtures.deny("app"));
    assertThat(outcome(byClient(WRITE))).isEqualTo("NO_LEADER");

    observe(AMPLE, TOO_MANY_ROWS);
    assertThat(outcome(byClient(WRITE))).isEqualTo("ROW_LIMIT_REACHED");
  }

  private void storeRow() {
    log.leaderStore.commit(Map.of(ROW, Optional.of(Bytes.EMPTY)));
  }

  private void observe(DiskSpace disk, RowCount count) {
    follower.disk = disk;
    follower.rows = count;
    follower.revision = state.revision();
    capacity.observe(List.of(new Report(follower.member, Optional.of(follower.status()))));
  }

  private Proposal byClient(Command command) {
    return new Proposal(
        new RequestId(0, 7, ++requests), command, new AccessGuard(List.of(), Optional.empty()));
  }

  private Optional<Result> admit(Proposal proposal) {
    return capacity.admit(proposal, state);
  }

  private String outcome(Proposal proposal) {
    return admit(proposal)
        .map(
            result ->
                result instanceof Result.Refused refused ? refused.sentinel().name() : "replayed")
        .orElse("appended");
  }

  /** Removes the only row, at any priority. */
  private record Removal(Priority priority) implements Revocation {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      if (revokesSomethingIn(tx)) {
        tx.remove(ROW);
      }
      return tx.done();
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return state.get(ROW).isPresent();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0x81).string(priority.name());
    }
  }
}
