// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// What a call's timeout reports, and that nothing starts once the call has ended.
final class CallTest {
  private final ScriptedReplica member = ScriptedReplica.bootstrapped();
  private final Call<String> call =
      new Call<>(
          new Call.Host(() -> member.replica, member.time, TestStates.ENTROPY),
          TransactionCall.policy(CallMode.READ, Duration.ofSeconds(1)));

  @Test
  void a_timeout_before_the_barrier_has_passed_blames_the_leader() {
    member.log.hasQuorum = false;

    call.barrier(member.replica);

    assertThat(timeout()).hasMessageContaining("still waiting for the leader");
  }

  @Test
  void a_timeout_after_the_barrier_blames_this_member() {
    member.await(call.barrier(member.replica));

    assertThat(timeout()).hasMessageContaining("Check the disk and the KEK");
  }

  @Test
  void a_timeout_after_a_proposal_leaves_the_outcome_unknown() {
    call.propose(member.replica, this::newProposal);

    assertThat(timeout()).hasMessageContainingAll("OUTCOME_UNKNOWN", "has not responded");
  }

  @Test
  void a_timeout_between_attempts_quotes_the_last_failure_instead_of_its_wait() {
    call.describeWait("The function is still running.");

    call.retryOrFail(LogError.NO_LEADER.fault("No quorum."), () -> {});

    assertThat(timeout())
        .hasMessageContaining("The last failure was NO_LEADER: No quorum.")
        .hasMessageNotContaining("still running");
  }

  @Test
  void no_step_starts_once_the_call_has_ended() {
    List<String> started = new ArrayList<>();
    Supplier<CompletableFuture<Void>> step =
        () -> {
          started.add("step");
          return completedFuture(null);
        };
    call.outcome().fail(LogError.NO_LEADER.fault("No quorum."));

    call.attemptUntilDone(_ -> step.get().thenCompose(_ -> call.outcome().future()));
    List<Supplier<CompletableFuture<?>>> starts =
        List.of(
            () -> call.inBackground(step),
            () -> call.changeMembers(step),
            () -> call.propose(member.replica, this::newProposal));

    assertThat(starts)
        .allSatisfy(start ->
            assertThatThrownBy(() -> member.await(start.get()))
                .hasMessageContaining("already ended"));
    assertThat(started).isEmpty();
    assertThat(call.outcome().isInDoubt()).isFalse();
  }

  private CompletableFuture<Proposal> newProposal() {
    return completedFuture(new Proposal(member.replica.consensus().newRequestId(), new Noop()));
  }

  private Throwable timeout() {
    call.enforceDeadline();
    return catchThrowable(() -> member.await(call.outcome().future()));
  }
}
