// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.ScriptedLog;
import io.pawl.core.internal.replica.ScriptedPeers;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Guard;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Restorer;
import io.pawl.domain.machine.Revocation;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.Register;
import io.pawl.domain.row.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.Report;
import io.pawl.ports.peers.RowCount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class CapacityCheckTest {
  private static final DiskSpace AMPLE = new DiskSpace(100, 100);
  private static final DiskSpace LOW = new DiskSpace(50, 100);
  private static final DiskSpace EXHAUSTED = new DiskSpace(49, 100);
  private static final RowCount FEW_ROWS = new RowCount(99, 100, 0);
  private static final RowCount TOO_MANY_ROWS = new RowCount(100, 100, 0);
  private static final Bytes ROW = Bytes.utf8("!row");
  private static final Command WRITE = new Removal(Priority.ROUTINE);
  private static final Command PURGE = new Removal(Priority.PURGE);

  private final OneRow slice = new OneRow();
  private final ScriptedLog log = new ScriptedLog(CommitSlice.CATALOG.with(slice));
  private final State state = log.leader.readableState();
  private final ScriptedPeers.Peer follower = new ScriptedPeers().n2;
  private DiskSpace space = AMPLE;
  private RowCount rows = FEW_ROWS;
  private final CapacityCheck capacity = new CapacityCheck("n1", () -> space, () -> rows);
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
  void the_worst_shortage_decides() {
    space = EXHAUSTED;
    observe(AMPLE, TOO_MANY_ROWS);
    assertThat(outcome(byClient(PURGE))).isEqualTo("DISK_SPACE_LOW");

    space = AMPLE;
    assertThat(admit(byClient(WRITE))).get().asString().contains("n2 has as many rows");

    observe(AMPLE, FEW_ROWS);
    assertThat(outcome(byClient(WRITE))).isEqualTo("appended");

    rows = TOO_MANY_ROWS;
    assertThat(admit(byClient(WRITE))).get().asString().contains("n1 has as many rows");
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
    assertThat(outcome(new Proposal(new RequestId(0, 0, 0), PURGE, new Credential(false))))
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
  void only_a_members_own_registration_under_a_key_of_the_ring_is_always_appended() {
    space = EXHAUSTED;
    Command underRingKey = new Register(KeyFixtures.registration(KeyFixtures.STORAGE, 1));
    Command underTransitKey = new Register(KeyFixtures.registration(new DekId(1), 1));

    assertThat(outcome(new Proposal(new RequestId(0, 0, 0), underRingKey))).isEqualTo("appended");
    assertThat(outcome(new Proposal(new RequestId(0, 0, 0), underTransitKey)))
        .isEqualTo("DISK_SPACE_LOW");
    assertThat(outcome(byClient(underRingKey))).isEqualTo("DISK_SPACE_LOW");
  }

  @Test
  void a_follower_that_is_low_on_space_stops_writes_until_it_has_been_unreachable_for_long() {
    List<Report> unreachable = List.of(new Report(follower.member, Optional.empty()));

    observe(LOW, FEW_ROWS);
    for (int i = 0; i < CapacityCheck.MAX_MISSED_SURVEYS; i++) {
      capacity.observe(unreachable);
    }
    assertThat(admit(byClient(WRITE))).get().asString().contains("n2 has 50 bytes");

    capacity.observe(unreachable);
    assertThat(admit(byClient(WRITE))).isEmpty();
  }

  @Test
  void a_row_count_that_may_precede_a_restore_causes_a_retry_instead_of_a_refusal() {
    observe(AMPLE, TOO_MANY_ROWS);
    log.commitElsewhere(new Noop());
    slice.restoredAt = state.revision();
    assertThat(outcome(byClient(WRITE))).isEqualTo("NO_LEADER");

    observe(AMPLE, TOO_MANY_ROWS);
    assertThat(outcome(byClient(WRITE))).isEqualTo("ROW_LIMIT_REACHED");
  }

  @ParameterizedTest(name = "{1} of {0} MiB")
  @CsvSource({"64, 32", "4000, 512", "40000, 2000", "1000000, 4096"})
  void the_default_reserve_scales_with_the_disk_within_bounds(long disk, long reserve) {
    assertThat(CapacityCheck.defaultReserve(disk << 20)).isEqualTo(reserve << 20);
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
    return new Proposal(new RequestId(0, 7, ++requests), command, new Credential(true));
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

  private record Credential(boolean isValid) implements Guard {
    @Override
    public boolean holdsIn(State state) {
      return isValid;
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(0x80).flag(isValid);
    }
  }

  private static final class OneRow implements Slice, Restorer {
    long restoredAt;

    @Override
    public void declare(Schema schema) {
      schema.tables(List.of(TableSpec.index(ROW)));
    }

    @Override
    public boolean mayHaveFinishedSince(long revision, State state) {
      return restoredAt > revision;
    }
  }
}
