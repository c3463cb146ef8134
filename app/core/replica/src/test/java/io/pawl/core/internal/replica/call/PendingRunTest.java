// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.RemoteKek;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.rotation.KeyChange;
import org.junit.jupiter.api.Test;

/// How a run's commit is retried while the keys, or even the cluster, change. In virtual time.
final class PendingRunTest {
  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;
  private int runs;

  @Test
  void a_member_that_has_missed_a_rotation_seals_the_same_run_again() {
    member.await(member.replica.consensus().catchUp());
    DekId old = member.ring().activeRaft();
    member.log.commitElsewhere(TestStates.rotation(3, Purpose.RAFT));

    assertThat(increment()).isOne();

    assertThat(runs).isOne();
    assertThat(member.log.received)
        .extracting(proposal -> ((SealedCommand) proposal.command()).key())
        .containsExactly(old, member.ring().activeRaft());
    assertThat(member.log.received)
        .extracting(Proposal::id)
        .containsOnly(member.log.received.get(0).id());
  }

  @Test
  void a_commit_outlasts_the_retirement_of_the_key_that_it_was_registering_under() {
    member.commit(TestStates.rotation(3, Purpose.RAFT));
    member.log.script.add(registration -> {
      member.log.commitElsewhere(TestStates.rotation(4, Purpose.RAFT));
      member.log.commitElsewhere(new KeyChange.Retire(new DekId(3)));
      return member.log.commit(registration);
    });

    assertThat(increment()).isOne();

    assertThat(runs).isOne();
  }

  @Test
  void a_refused_commit_that_an_eavesdropper_sends_again_has_no_second_effect() {
    member.log.script.add(proposal -> new Result.Refused(LogError.NO_LEADER, ""));
    member.await(RawLedger.put(rows.calls, "a", "first"));
    rows.set("a", "second");

    member.await(member.log.propose(member.log.received.get(0)));

    assertThat(member.await(RawLedger.get(rows.calls, "a"))).contains("second");
  }

  @Test
  void the_result_of_an_earlier_attempt_is_found_without_a_sealer() {
    RemoteKek kek = new RemoteKek();
    member.restart(kek);
    member.register();
    member.log.loseNextResponse(() -> {
      member.log.commitElsewhere(TestStates.rotation(3, Purpose.RAFT));
      kek.isDown = true;
    });

    assertThatNoException().isThrownBy(this::increment);

    assertThat(member.log.received).hasSize(1);
  }

  @Test
  void a_run_that_was_refused_before_a_recovery_runs_again_in_the_new_cluster() {
    recoverAfter(new Result.Refused(LogError.NO_LEADER, ""));

    assertThat(increment()).isEqualTo(11);
  }

  @Test
  void a_run_that_was_in_doubt_before_a_recovery_is_neither_proposed_nor_run_again() {
    ScriptedReplica recovered = recoverAfter(new Result.Unknown());

    assertThatThrownBy(this::increment).hasMessageContainingAll("OUTCOME_UNKNOWN", "recovered");

    assertThat(recovered.log.received).isEmpty();
    assertThat(runs).isOne();
  }

  /// Responds to the next proposal, and then moves the node to another cluster. The row has the
  /// same version in both clusters, but different values.
  private ScriptedReplica recoverAfter(Result response) {
    ScriptedRows recovered = new ScriptedRows(new ClusterId(3, 4));
    rows.set("a", "1");
    recovered.set("a", "10");
    assertThat(recovered.member.state().revision()).isEqualTo(member.state().revision());
    member.log.script.add(proposal -> {
      member.replica = recovered.member.replica;
      return response;
    });
    return recovered.member;
  }

  @CanIgnoreReturnValue
  private int increment() {
    return member.await(
        rows.calls.transact(run -> {
          runs++;
          return ScriptedRows.increment(run, "a");
        }));
  }
}
