// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.RawLedger.storedKey;
import static io.pawl.core.internal.replica.call.ScriptedRows.ALL;
import static io.pawl.core.internal.replica.call.ScriptedRows.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.keys.KeyListing;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.core.internal.replica.transaction.TransactionLimits;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a function may do, and how its call ends. In virtual time.
final class CallsTest {
  private static final Bytes KEY = storedKey("a");

  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;
  private final Calls calls = rows.calls;

  @Test
  void a_run_cannot_be_used_once_its_function_has_returned() {
    Run leaked = member.await(calls.transact(run -> run));

    assertThat(operations())
        .allSatisfy(operation ->
            assertThatThrownBy(() -> operation.accept(leaked))
                .hasMessageContaining("has returned"));
  }

  @Test
  void a_run_cannot_be_used_once_its_call_has_timed_out() {
    List<Throwable> failures = new ArrayList<>();
    CompletableFuture<Boolean> call =
        calls
            .withTimeout(Duration.ofSeconds(1))
            .transact(run -> {
              member.advance(Duration.ofSeconds(2));
              operations().forEach(it -> failures.add(catchThrowable(() -> it.accept(run))));
              return true;
            });

    assertThatThrownBy(() -> member.await(call)).hasMessageContaining("still running");
    assertThat(failures)
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it).hasMessageContaining("timed out"));
  }

  private static List<Consumer<Run>> operations() {
    return List.of(
        run -> run.get(KEY),
        run -> run.scan(ALL, Direction.ASCENDING, 1),
        run -> run.count(ALL),
        Run::countByTable,
        run -> run.put(KEY, KEY, () -> {}),
        run -> run.remove(KEY),
        run -> run.fireOnChange(new CompletableFuture<>()));
  }

  @Test
  void a_function_cannot_start_a_call() {
    List<Run.Function<Object>> nesting =
        List.of(
            run -> calls.read(inner -> true),
            run -> calls.await(blocking -> CompletableFuture.completedFuture(true)),
            run -> calls.runAndWait(CallMode.READ, inner -> true));

    for (Run.Function<Object> function : nesting) {
      assertThatThrownBy(() -> member.await(calls.transact(function)))
          .hasMessageContaining("cannot be nested");
    }
  }

  @Test
  void a_removal_says_whether_its_row_existed_and_a_rejected_put_has_no_effect() {
    rows.set("a", "old");

    List<Object> seen =
        member.await(
            calls.transact(run -> {
              var _ = catchThrowable(() -> run.put(KEY, KEY, () -> fail("Rejected.")));
              return List.of(get(run, "a"), run.remove(KEY), run.remove(KEY));
            }));

    assertThat(seen).containsExactly("old", true, false);
    assertThat(calls.counts().commits()).isOne();
  }

  @Test
  void a_blind_write_weighs_as_much_as_the_row_that_it_replaces() {
    rows.set("a", "x".repeat(1000));
    List<Integer> weights = new ArrayList<>();
    member.log.script.add(proposal -> {
      weights.add(((Commit) proposal.command()).applyWeight());
      return member.log.commit(proposal);
    });

    member.await(RawLedger.put(calls, "a", ""));

    assertThat(weights).singleElement().satisfies(it -> assertThat(it).isBetween(1000, 1300));
  }

  @Test
  void a_functions_exception_is_final_even_if_pawl_would_retry_it() {
    Fault own = LogError.NO_LEADER.fault("Of another database.");

    CompletableFuture<Boolean> call =
        calls.transact(run -> {
          throw own;
        });

    assertThatThrownBy(() -> member.await(call)).cause().isSameAs(own);
  }

  @Test
  void a_blocking_call_throws_its_functions_exception_or_a_fault() throws Exception {
    IOException own = new IOException();
    Calls direct =
        new Calls(
            () -> member.replica,
            member.time,
            TestStates.ENTROPY,
            new ApplicationExecutors(
                Runnable::run, Runnable::run, Runnable::run, EventLoop.BLOCKING));

    assertThat(direct.<String>runAndWait(CallMode.READ, run -> get(run, "a"))).isEqualTo("none");
    assertThatThrownBy(() ->
            direct.runAndWait(
                CallMode.READ,
                run -> {
                  throw own;
                }))
        .isSameAs(own);
    member.log.hasQuorum = false;
    assertThatThrownBy(() -> calls.runAndWait(CallMode.READ, run -> true))
        .isInstanceOf(Fault.class)
        .hasMessageStartingWith("TRANSACTION_TIMED_OUT");
  }

  @Test
  void a_blocking_call_throws_its_functions_error_unchanged() {
    Error own = new AssertionError();

    assertThatThrownBy(() ->
            calls.runAndWait(
                CallMode.READ,
                _ -> {
                  throw own;
                }))
        .isSameAs(own);
  }

  @Test
  void each_blocked_caller_gets_a_copy_of_a_shared_fault() {
    Fault reason = StoreError.STORE_CLOSED.fault("Stopped.");
    KeyListing listing = calls.await(blocking -> new KeyCalls(blocking).list());
    assertThat(listing).isNotNull();

    calls.abort(reason);

    assertThatThrownBy(() -> calls.await(blocking -> new KeyCalls(blocking).list()))
        .isNotSameAs(reason)
        .hasMessage(reason.getMessage());
  }

  @Test
  void the_members_are_listed_without_a_quorum_but_not_after_an_abort() {
    ClusterCalls cluster = new ClusterCalls(calls);
    assertThat(member.await(cluster.members()).isConfirmed()).isTrue();

    member.log.hasQuorum = false;
    assertThat(member.await(cluster.members()).isConfirmed()).isFalse();

    calls.abort(StoreError.STORE_CLOSED.fault("Stopped."));
    assertThatThrownBy(() -> member.await(cluster.members())).hasMessageContaining("STORE_CLOSED");
  }

  @Test
  void at_the_limit_only_stale_reads_are_admitted_and_each_call_that_ends_makes_room() {
    member.await(member.replica.consensus().catchUp());
    // None of these can end until the test lets time pass.
    List<CompletableFuture<?>> running = new ArrayList<>(List.of(member.keys.list()));
    while (running.size() < Calls.MAX_CALLS) {
      running.add(calls.read(_ -> true));
    }

    assertThat(calls.read(_ -> true).exceptionNow()).hasMessageStartingWith("OVERLOADED");
    String stale = member.await(calls.readStale(run -> get(run, "a")));
    assertThat(stale).isEqualTo("none");

    running.forEach(member::await);
    assertThat(Stream.generate(() -> calls.read(_ -> true)).limit(Calls.MAX_CALLS))
        .noneMatch(CompletableFuture::isCompletedExceptionally);
  }

  @Test
  void an_abort_ends_running_and_later_calls() {
    member.log.hasQuorum = false;
    CompletableFuture<String> running = RawLedger.put(calls, "a", "");

    calls.abort(StoreError.STORE_CLOSED.fault("Stopped."));

    assertThatThrownBy(() -> member.await(running)).hasMessageContaining("STORE_CLOSED");
    assertThatThrownBy(() -> member.await(RawLedger.put(calls, "a", "")))
        .hasMessageContaining("STORE_CLOSED");
  }

  @Test
  void a_canceled_call_is_not_retried() {
    member.log.hasQuorum = false;
    RawLedger.put(calls, "a", "written").cancel(false);

    member.log.hasQuorum = true;
    member.advance(Duration.ofSeconds(1));

    assertThat(member.await(RawLedger.get(calls, "a"))).isEmpty();
  }

  @Test
  void a_lost_response_is_settled_without_another_run() {
    List<Run> runs = new ArrayList<>();
    member.log.loseNextResponse(() -> member.rotate(Purpose.RAFT));

    member.await(
        calls.transact(run -> {
          run.put(KEY, KEY, () -> {});
          return runs.add(run);
        }));

    assertThat(runs).hasSize(1);
  }

  @Test
  void a_refusal_after_a_lost_response_leaves_the_outcome_unknown() {
    member.await(member.replica.consensus().catchUp());
    member.log.script.add(proposal -> new Result.Unknown());
    member.log.script.add(proposal -> new Result.Refused(StoreError.DISK_SPACE_LOW, ""));

    assertThatThrownBy(() -> member.await(RawLedger.put(calls, "a", "")))
        .hasMessageContainingAll("OUTCOME_UNKNOWN", "ended with DISK_SPACE_LOW");
  }

  @Test
  void a_conflict_is_counted_and_its_run_is_not_left_in_doubt() {
    member.log.script.add(proposal -> {
      member.log.commitElsewhere(rows.put("a", "other"));
      return member.log.commit(proposal);
    });

    String read =
        member.await(
            calls.transact(run -> {
              String value = get(run, "a");
              run.put(KEY, KEY, () -> {});
              return value;
            }));

    assertThat(read).isEqualTo("other");
    assertThat(calls.counts().conflicts()).isOne();
  }

  @Test
  void a_call_that_has_ended_frees_its_memory() {
    String large = "x".repeat(TransactionLimits.MAX_COMMIT_BYTES - 1000);
    for (int i = 0; i < 5; i++) {
      member.log.script.add(proposal -> new Result.Refused(StoreError.DISK_SPACE_LOW, ""));
      member.advance(Duration.ofSeconds(1));

      assertThatThrownBy(() -> member.await(RawLedger.put(calls, "a", large)))
          .hasMessageContaining("DISK_SPACE_LOW");
    }
  }
}
