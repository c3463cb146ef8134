// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.registration;
import static io.pawl.domain.arbitrary.KeyFixtures.rotation;
import static io.pawl.domain.machine.ResultTable.MAX_REVISIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.registry.Register;
import io.pawl.domain.rotation.KeyChange.AutoRotate;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/// What the state machine does around every command.
class StateMachineTest {
  private static final Command NOOP = new Noop();
  private static final Bytes TOTAL = Bytes.utf8("!total");

  private final InMemoryMachine machine = new InMemoryMachine();

  /// Writes before it checks, so a refusal must undo the write.
  private static Command add(int amount) {
    return new Edit(tx -> {
      tx.add(TOTAL, amount);
      if (tx.counter(TOTAL) > 100) {
        tx.refuse(Refusal.of(RefusalCode.READS_CHANGED));
      }
    });
  }

  @Property
  void each_command_takes_effect_once_or_not_at_all(
      @ForAll @Size(max = 10) List<@IntRange(max = 60) Integer> amounts) {
    StateMachine empty = new StateMachine(new State(OrderedBytes.EMPTY));
    long total = 0;
    for (int amount : amounts) {
      Proposal proposal = new Proposal(new RequestId(0, 0, empty.state().revision()), add(amount));
      boolean fits = total + amount <= 100;
      total += fits ? amount : 0;

      Result result = empty.apply(proposal);

      assertThat(result).isInstanceOf(fits ? Done.class : Result.Refused.class);
      assertThat(empty.apply(proposal)).as("a retry").isEqualTo(result);
      assertThat(empty.state().counter(TOTAL)).isEqualTo(total);
    }
  }

  @Test
  void a_dry_run_reports_writes_without_making_them() {
    State state = machine.view();

    assertThat(StateMachine.dryRun(state, add(7)))
        .isEqualTo(new StateMachine.Decision(new Done(1), Map.of(TOTAL, Optional.of(Rows.u64(7)))));
    assertThat(StateMachine.dryRun(state, add(101)).writes()).isEmpty();
    assertThat(state.counter(TOTAL)).isZero();
  }

  @Test
  void a_request_id_must_name_a_retained_revision() {
    machine.skipTo(MAX_REVISIONS + 5);

    assertRefused(noop(MAX_REVISIONS + 6), CoreError.INPUT_MALFORMED);
    assertRefused(noop(4), CoreError.REQUEST_FORGOTTEN);
    assertThat(machine.apply(List.of(noop(5)))).containsExactly(new Done(MAX_REVISIONS + 6));
  }

  @Test
  void a_newer_command_is_refused_until_the_upgrade() {
    ClusterVersion next = new ClusterVersion(ClusterVersion.SUPPORTED.value() + 1);
    Proposal newer = new Proposal(new RequestId(0, 0, 0), new Edit(next, tx -> {}));

    assertRefused(newer, CoreError.UPGRADE_REQUIRED);
    machine.execute(new Upgrade(next, List.of()));

    assertThat(machine.apply(List.of(newer))).containsExactly(new Done(2));
  }

  @Test
  void a_refusal_for_a_replaced_key_is_not_remembered() {
    Command stale = new AutoRotate(STORAGE, rotation(Purpose.RAFT, RAFT));

    assertRefused(new Proposal(noop(0).id(), stale), CoreError.KEY_REPLACED);

    assertThat(machine.apply(List.of(noop(0)))).containsExactly(new Done(1));
  }

  @Property
  void the_cluster_version_is_the_highest_target_so_far(
      @ForAll @Size(max = 5) List<@IntRange(min = 1, max = 4) Integer> targets) {
    InMemoryMachine cluster = new InMemoryMachine();
    int highest = 1;
    for (int target : targets) {
      cluster.execute(new Upgrade(new ClusterVersion(target), List.of()));
      highest = Math.max(highest, target);
      assertThat(cluster.view().clusterVersion().value()).isEqualTo(highest);
    }
  }

  @Test
  void the_digest_covers_the_position_the_writes_and_all_earlier_entries() {
    LogPosition position = new LogPosition(2, 3);
    long digest = digestAfter(position, "a");

    assertThat(digest)
        .as("the digest that every release computes")
        .isEqualTo(7_082_328_711_712_496_337L);
    assertThat(digestAfter(position, "b")).isNotEqualTo(digest);
    assertThat(digestAfter(new LogPosition(3, 3), "a")).isNotEqualTo(digest);
    assertThat(digestAfter(new LogPosition(2, 4), "a")).isNotEqualTo(digest);
    machine.apply(List.of());
    assertThat(digestAfter(position, "a")).isNotEqualTo(digest);
  }

  private long digestAfter(LogPosition position, String row) {
    StateMachine uncommitted = new StateMachine(machine.view());
    Command write = new Edit(tx -> tx.put(Bytes.utf8("key"), Bytes.utf8(row)));
    uncommitted.apply(position, List.of(new Proposal(new RequestId(0, 0, 0), write)));
    assertThat(uncommitted.state().applied()).isEqualTo(position);
    return uncommitted.state().digest();
  }

  @Test
  void cleanup_keeps_the_oldest_result_that_a_retry_can_still_ask_for() {
    machine.skipTo(1000);
    machine.apply(List.of(noop(1000)));
    machine.skipTo(MAX_REVISIONS + 999);

    machine.apply(List.of(noop(MAX_REVISIONS)));

    assertThat(machine.apply(List.of(noop(1000)))).containsExactly(new Done(1001));
  }

  /// The limit and the position change the state, so every release must agree on them.
  @Test
  void cleanup_removes_at_most_2000_results_and_records_where_it_stopped() {
    for (int i = 0; i < 2001; i++) {
      machine.execute(NOOP);
    }
    List<Bytes> expired = List.copyOf(machine.rows("!result|").keySet());
    machine.skipTo(MAX_REVISIONS + 999);

    machine.apply(List.of(noop(MAX_REVISIONS)));

    assertThat(expired.stream().filter(machine.rows()::containsKey))
        .containsExactly(expired.get(2000));
    assertThat(machine.get(ResultTable.LAST_REMOVED)).contains(expired.get(1999));
  }

  /// The worst case: a thousand ids share each revision, and it is about to be forgotten.
  @Test
  void cleanup_removes_results_as_fast_as_they_expire() {
    machine.skipTo(MAX_REVISIONS);
    Command refused = new Register(registration(STORAGE, 1));
    long requests = 0;
    while (requests < 20_000) {
      List<Proposal> entry = new ArrayList<>();
      for (int i = 0; i < 7; i++) {
        long digest = requests * 0x9e37_79b9_7f4a_7c15L;
        entry.add(new Proposal(new RequestId(requests / 1000 * 1000 + 999, digest, 0), refused));
        requests++;
      }
      machine.apply(entry);
    }

    List<Long> revisionsInIds =
        machine.rows("!result|").keySet().stream()
            .map(key -> Long.parseLong(key.suffix(8).prefix(8).toHex(), 16))
            .toList();
    assertThat(revisionsInIds)
        .isNotEmpty()
        .hasSizeLessThan(3000)
        .allMatch(revision -> revision >= 18_000);
  }

  @Test
  void a_restore_activates_new_keys_and_skips_the_revisions_that_clients_may_have_seen() {
    machine.execute(NOOP);
    StateMachine restored = new StateMachine(machine.view());

    CommandTransaction tx = restored.beginRestore();
    tx.add(TOTAL, 1);
    restored.advanceRevisionAfterRestore(tx);

    assertThat(restored.state().counter(TOTAL)).isOne();
    assertThat(restored.state().revision()).isEqualTo(machine.view().revision() + (1L << 32));
    assertThat(restored.state().applied()).isEqualTo(new LogPosition(1, 1));
  }

  private static Proposal noop(long seenRevision) {
    return new Proposal(new RequestId(seenRevision, 0, 0), NOOP);
  }

  private void assertRefused(Proposal proposal, CoreError error) {
    assertThatThrownBy(machine.apply(List.of(proposal)).get(0)::orThrow)
        .hasMessageStartingWith(error.name());
  }
}
