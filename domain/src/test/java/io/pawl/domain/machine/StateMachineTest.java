// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.bootstrap;
import static io.pawl.domain.arbitrary.KeyFixtures.registration;
import static io.pawl.domain.arbitrary.KeyFixtures.rotation;
import static io.pawl.domain.machine.ResultTable.MAX_REVISIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.registry.Register;
import io.pawl.domain.rotation.KeyChange.AutoRotate;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** What the state machine does around every command, whichever slice defines it. */
class StateMachineTest {
  private static final Command NOOP = new Noop();
  private static final Result STALE = new Result.Refused(CoreError.AUTHORIZATION_STALE, "");

  private final InMemoryMachine machine = InMemoryMachine.withRegistry();

  @Test
  void a_request_id_must_name_a_retained_revision() {
    machine.skipTo(MAX_REVISIONS + 5);

    assertRefused(noop(MAX_REVISIONS + 6), CoreError.INPUT_MALFORMED);
    assertRefused(noop(4), CoreError.REQUEST_FORGOTTEN);
    assertThat(machine.apply(List.of(noop(5)))).containsExactly(new Done(MAX_REVISIONS + 6, 0));
  }

  @Test
  void a_proposal_that_the_extension_intercepts_can_be_retried_under_the_same_id() {
    InMemoryMachine extended = InMemoryMachine.withRegistry(new ChecksRevisions());
    Proposal guarded = new Proposal(new RequestId(0, 0, 0), NOOP, new AtRevision(1));

    assertThat(extended.apply(List.of(guarded))).containsExactly(STALE);
    extended.execute(NOOP);

    assertThat(extended.apply(List.of(guarded))).containsExactly(new Done(2, 0));
  }

  @Test
  void only_the_extension_can_decode_a_guard() {
    Proposal guarded = new Proposal(new RequestId(0, 0, 0), NOOP, new AtRevision(1));
    Bytes entry = Proposal.encode(List.of(guarded));

    assertThat(new Catalog(List.of(new ChecksRevisions())).decodeEntry(entry).orElseThrow())
        .containsExactly(guarded);
    assertThatThrownBy(new Catalog(List.of()).decodeEntry(entry)::orElseThrow)
        .hasMessageStartingWith("ENTRY_MALFORMED: Unknown guard 01.");
  }

  @Test
  void without_an_extension_nothing_pauses_and_every_row_is_backed_up() {
    Extension none = Extension.of(machine.view().slices());

    assertThat(none.pausesJobs(machine.view())).isFalse();
    assertThat(none.outage(machine.view())).isEmpty();
    assertThat(none.belongsInBackup(State.REVISION, Bytes.EMPTY)).isTrue();
  }

  @Test
  void a_newer_command_is_refused_until_the_upgrade() {
    Proposal newer = new Proposal(new RequestId(0, 0, 0), new Edit(ClusterVersion.V6, tx -> {}));

    assertRefused(newer, CoreError.UPGRADE_REQUIRED);
    machine.execute(new Upgrade(ClusterVersion.V6, List.of()));

    assertThat(machine.apply(List.of(newer))).containsExactly(new Done(2, 0));
  }

  @Test
  void a_refusal_for_a_replaced_key_is_not_remembered() {
    Command stale = new AutoRotate(STORAGE, rotation(Purpose.RAFT, RAFT));

    assertRefused(new Proposal(noop(0).id(), stale), CoreError.KEY_REPLACED);

    assertThat(machine.apply(List.of(noop(0)))).containsExactly(new Done(1, 0));
  }

  @Property
  void the_cluster_version_is_the_highest_target_so_far(
      @ForAll @Size(max = 5) List<@IntRange(min = 1, max = 4) Integer> targets) {
    InMemoryMachine cluster = InMemoryMachine.withRegistry();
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

    assertThat(digest).as("the digest that every release computes").isEqualTo(8412535448163354044L);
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

    assertThat(machine.apply(List.of(noop(1000)))).containsExactly(new Done(1001, 0));
  }

  /** The limit and the position change the state, so every release must agree on them. */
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

  /** The worst case: a thousand ids share each revision, and it is about to be forgotten. */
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
  void slices_clean_up_every_thousand_revisions() {
    List<Long> cleanups = new ArrayList<>();
    InMemoryMachine cluster =
        InMemoryMachine.withRegistry(
            new EmptySlice() {
              @Override
              public void cleanUp(CommandTransaction tx, int interval) {
                cleanups.add(tx.newRevision());
              }
            });
    cluster.skipTo(998);

    cluster.apply(List.of(noop(1), noop(2), noop(3)));

    assertThat(cleanups).containsExactly(1000L);
  }

  @Test
  void a_restore_adapts_every_slice_and_skips_the_revisions_that_clients_may_have_seen() {
    Bytes credential = Bytes.utf8("credential");
    InMemoryMachine backup =
        InMemoryMachine.withRegistry(
            new EmptySlice() {
              @Override
              public void restore(CommandTransaction tx) {
                tx.remove(credential);
              }
            });
    backup.putCounter(credential, 1);
    StateMachine restored = new StateMachine(backup.view());

    restored.restore(tx -> {});

    assertThat(restored.state().get(credential)).isEmpty();
    assertThat(restored.state().revision()).isEqualTo(backup.view().revision() + (1L << 32));
    assertThat(restored.state().applied()).isEqualTo(new LogPosition(1, 1));
  }

  @Test
  void only_results_are_exempt_from_caching() {
    machine.execute(bootstrap(STORAGE, RAFT));

    assertThat(machine.rows().keySet().stream().filter(StateMachine::isReadOnce))
        .isNotEmpty()
        .containsExactlyElementsOf(machine.rows("!result|").keySet());
  }

  private static Proposal noop(long seenRevision) {
    return new Proposal(new RequestId(seenRevision, 0, 0), NOOP);
  }

  private void assertRefused(Proposal proposal, CoreError error) {
    assertThatThrownBy(machine.apply(List.of(proposal)).get(0)::orThrow)
        .hasMessageStartingWith(error.name());
  }

  private record AtRevision(long revision) implements Guard {

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(1).u64(revision);
    }
  }

  private static final class ChecksRevisions implements Slice, Extension {
    @Override
    public void declare(Schema schema) {}

    @Override
    public Optional<Result> intercept(State state, RequestId id, Command command, Guard guard) {
      return guard instanceof AtRevision at && at.revision() != state.revision()
          ? Optional.of(STALE)
          : Optional.empty();
    }

    @Override
    public Guard readGuard(int kind, ByteReader in, Slices slices) {
      return new AtRevision(in.u64("revision"));
    }
  }
}
