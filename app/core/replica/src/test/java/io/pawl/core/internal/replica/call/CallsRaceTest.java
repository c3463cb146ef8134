// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.call.ScriptedRows.count;
import static io.pawl.core.internal.replica.call.ScriptedRows.foreignClaim;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.Race;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Transactions and watches of one row, on real threads.
final class CallsRaceTest {
  private static final String ROW = "a";
  private static final Claim FOREIGN = foreignClaim(1, ROW);

  /// More than can have claims at the same time.
  private static final int CALLERS = WaitingLine.CLAIMS_PER_ROW + 4;

  private final ThreadedMember member = new ThreadedMember();
  private final Calls calls = member.newCalls();

  @AfterEach
  void close() {
    member.close();
  }

  @Test
  void contending_transactions_all_commit_exactly_once() {
    Race.repeat(
        15,
        () -> {
          int before = stored();
          List<CompletableFuture<Integer>> results = new CopyOnWriteArrayList<>();
          Runnable callers = () -> results.addAll(increment(calls, CALLERS));

          Race.run(callers, callers);
          member.awaitIdle();

          assertThat(results)
              .map(it -> it.getNow(-1) - before)
              .hasSameElementsAs(IntStream.rangeClosed(1, 2 * CALLERS).boxed().toList());
          assertThat(member.hasClaims()).isFalse();
        });
  }

  @Test
  void callers_that_leave_while_turns_begin_strand_neither_a_claim_nor_another_caller() {
    Race.repeat(
        60,
        () -> {
          member.commit(FOREIGN);
          List<CompletableFuture<Integer>> leaving = increment(calls, CALLERS);
          List<CompletableFuture<Integer>> staying = increment(calls, 2);

          Race.run(
              () -> leaving.forEach(call -> call.cancel(false)),
              () -> member.commit(Commit.releasing(FOREIGN.id())));
          member.awaitIdle();

          assertThat(staying).allSatisfy(call -> assertThat(call).isCompleted());
          assertThat(member.hasClaims()).isFalse();
        });
  }

  @Test
  void a_watch_that_starts_beside_a_write_ends_up_with_that_write() {
    Race.repeat(
        60,
        () -> {
          List<Recorder> listeners = Stream.generate(Recorder::new).limit(20).toList();
          Calls watching = member.newCalls();

          Race.run(() -> increment(calls, 1), () -> listeners.forEach(it -> watch(watching, it)));
          member.awaitIdle();

          int latest = stored();
          assertThat(listeners)
              .allSatisfy(it -> assertThat(it.results).isSorted().endsWith(latest));
          watching.abort(StoreError.STORE_CLOSED.fault("The round is over."));
        });
  }

  @Test
  void closing_ends_every_call_and_watch_once_and_says_whether_a_call_may_have_committed() {
    Race.repeat(
        100,
        () -> {
          int before = stored();
          Calls closing = member.newCalls();
          Recorder listener = new Recorder();
          watch(closing, listener);
          List<CompletableFuture<Integer>> results =
              new CopyOnWriteArrayList<>(increment(closing, 2));

          Race.run(
              () -> results.addAll(increment(closing, CALLERS)),
              () -> closing.abort(StoreError.STORE_CLOSED.fault("The node is closing.")));
          member.awaitIdle();

          assertThat(results).allMatch(CompletableFuture::isDone);
          List<Sentinel> errors = results.stream().flatMap(it -> errorOf(it).stream()).toList();
          int acknowledged = results.size() - errors.size();
          int inDoubt = Collections.frequency(errors, CoreError.OUTCOME_UNKNOWN);
          assertThat(errors).isSubsetOf(StoreError.STORE_CLOSED, CoreError.OUTCOME_UNKNOWN);
          assertThat(stored() - before).isBetween(acknowledged, acknowledged + inDoubt);
          assertThat(listener.failures).hasSize(1);
          assertThat(member.hasClaims()).isFalse();
        });
  }

  private static Optional<Sentinel> errorOf(CompletableFuture<?> call) {
    return call.handle((value, thrown) -> Optional.ofNullable(thrown))
        .join()
        .map(thrown -> ((Fault) Failures.causeOf(thrown)).sentinel());
  }

  @CanIgnoreReturnValue
  private static List<CompletableFuture<Integer>> increment(Calls calls, int callers) {
    return Stream.generate(() -> calls.transact(it -> ScriptedRows.increment(it, ROW)))
        .limit(callers)
        .toList();
  }

  private static void watch(Calls calls, Recorder listener) {
    calls.watch(run -> count(run, ROW), listener);
  }

  private int stored() {
    return calls.read(run -> count(run, ROW)).join();
  }

  private static final class Recorder implements WatchListener<Integer> {
    final List<Integer> results = new CopyOnWriteArrayList<>();
    final List<Throwable> failures = new CopyOnWriteArrayList<>();

    @Override
    public void onResult(Integer result) {
      results.add(result);
    }

    @Override
    public void onStale(Fault reason) {}

    @Override
    public void onFailure(Throwable cause) {
      failures.add(cause);
    }
  }
}
