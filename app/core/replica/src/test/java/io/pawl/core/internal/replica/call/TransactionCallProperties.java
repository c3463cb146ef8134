// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

/// Meets each proposal of one increment with an arbitrary response, on a real replica that may
/// start out behind. A model that sees only the responses decides what the caller may learn.
final class TransactionCallProperties {
  private static final int OTHERS_STEP = 100;

  enum Response {
    /// The proposal is applied, and its response is lost.
    RESPONSE_LOST,
    PROPOSAL_LOST,
    NO_LEADER,
    /// Another member changes the row first.
    OVERTAKEN,
    DISK_FULL
  }

  @Property(tries = 500)
  void a_transaction_commits_at_most_once_and_tells_its_caller_the_truth(
      @ForAll @Size(max = 8) List<Response> responses,
      @ForAll boolean startsBehind,
      @ForAll boolean endsWithoutQuorum) {
    Model model = new Model(responses, startsBehind, endsWithoutQuorum);

    CompletableFuture<Integer> call = model.rows.calls.transact(model::increment);
    Throwable failure = catchThrowable(() -> model.member.await(call));

    int stored = model.stored();
    assertThat(stored % OTHERS_STEP).as("The commits").isEqualTo(model.hasCommitted ? 1 : 0);
    if (failure == null) {
      assertThat(model.hasCommitted).as("A success must have committed").isTrue();
      assertThat(call).isCompletedWithValue(stored);
      return;
    }
    Sentinel error = ((Fault) Failures.causeOf(failure)).sentinel();
    assertThat(error == CoreError.OUTCOME_UNKNOWN).as("%s", error).isEqualTo(model.isInDoubt);
    if (error == StoreError.DISK_SPACE_LOW) {
      assertThat(model.lastRead).as("A refusal must rest on current rows").isEqualTo(stored);
    }
  }

  private static final class Model {
    final ScriptedRows rows = new ScriptedRows();
    final ScriptedReplica member = rows.member;
    private final Queue<Response> responses;
    private final boolean endsWithoutQuorum;
    private int othersTotal;

    int lastRead;
    boolean hasCommitted;

    /// Whether a response was lost since the last one from the state machine.
    boolean isInDoubt;

    Model(List<Response> responses, boolean startsBehind, boolean endsWithoutQuorum) {
      this.responses = new ArrayDeque<>(responses);
      this.endsWithoutQuorum = endsWithoutQuorum;
      member.await(member.replica.consensus().catchUp());
      if (startsBehind) {
        overtake();
      }
      member.log.script.add(this::respondTo);
    }

    int increment(Run run) {
      assertThat(isInDoubt).as("The function runs again while its commit is in doubt").isFalse();
      lastRead = ScriptedRows.count(run, "a");
      return ScriptedRows.increment(run, "a");
    }

    private Result respondTo(Proposal proposal) {
      member.log.script.add(this::respondTo);
      if (!(proposal.command() instanceof Commit commit) || commit.writes().isEmpty()) {
        return member.log.commit(proposal); // This only makes or releases a claim.
      }
      if (responses.isEmpty()) {
        member.log.hasQuorum = !endsWithoutQuorum;
        return endsWithoutQuorum ? new Result.Refused(LogError.NO_LEADER, "") : apply(proposal);
      }
      return switch (responses.remove()) {
        case RESPONSE_LOST -> {
          // The next attempt finds a refusal in the state, without another proposal.
          isInDoubt = apply(proposal) instanceof Result.Done;
          yield new Result.Unknown();
        }
        case PROPOSAL_LOST -> {
          isInDoubt = true;
          yield new Result.Unknown();
        }
        case NO_LEADER -> new Result.Refused(LogError.NO_LEADER, "");
        case OVERTAKEN -> {
          overtake();
          yield apply(proposal);
        }
        case DISK_FULL -> new Result.Refused(StoreError.DISK_SPACE_LOW, "");
      };
    }

    private Result apply(Proposal proposal) {
      Result result = member.log.commit(proposal);
      hasCommitted |= result instanceof Result.Done;
      isInDoubt = false;
      return result;
    }

    private void overtake() {
      othersTotal += OTHERS_STEP;
      member.log.commitElsewhere(rows.put("a", Integer.toString(othersTotal)));
    }

    int stored() {
      member.log.hasQuorum = true;
      return member.await(rows.calls.read(run -> ScriptedRows.count(run, "a")));
    }
  }
}
