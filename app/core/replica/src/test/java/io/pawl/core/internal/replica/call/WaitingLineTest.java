// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.call.ScriptedRows.foreignClaim;
import static io.pawl.core.internal.replica.call.ScriptedRows.increment;
import static io.pawl.core.internal.replica.call.WaitingLine.CLAIMS_PER_ROW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.machine.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Many callers wait for rows on which another member has a turn. In virtual time.
final class WaitingLineTest {
  private static final Duration BRIEF = Duration.ofSeconds(2);
  private static final Claim ON_A = foreignClaim(1, "a");
  private static final Claim ON_B = foreignClaim(2, "b");

  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;
  private final List<Command> proposed = new ArrayList<>();

  @BeforeEach
  void claimRowsAndRecordProposals() {
    member.commit(ON_A);
    member.commit(ON_B);
    member.log.script.addAll(
        Collections.nCopies(
            10_000,
            proposal -> {
              proposed.add(proposal.command());
              CompletableFuture<Void> _ =
                  member.time.after(Duration.ZERO).thenRun(member.log::catchUp);
              return member.log.commit(proposal);
            }));
  }

  @Test
  void callers_commit_in_the_order_of_their_arrival() {
    List<CompletableFuture<Integer>> calls = queue(3 * CLAIMS_PER_ROW, Calls.TIMEOUT, "a");

    release(ON_A);

    assertThat(calls)
        .map(member::await)
        .isEqualTo(IntStream.rangeClosed(1, calls.size()).boxed().toList());
  }

  @Test
  void callers_that_have_waited_make_their_claims_together() {
    List<CompletableFuture<Integer>> calls = queue(3 * CLAIMS_PER_ROW, Calls.TIMEOUT, "a");
    proposed.clear();

    release(ON_A);
    calls.forEach(member::await);

    assertThat(proposed)
        .map(Claim.class::isInstance)
        .containsSequence(Collections.nCopies(CLAIMS_PER_ROW - 1, true));
  }

  @Test
  void callers_that_time_out_cost_the_log_nothing() {
    List<CompletableFuture<Integer>> excess = queue(100, BRIEF, "a");
    List<CompletableFuture<Integer>> patient = queue(CLAIMS_PER_ROW, Calls.TIMEOUT, "a");
    member.advance(BRIEF);

    assertThat(excess).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(proposed.size()).isEqualTo(CLAIMS_PER_ROW);
    release(ON_A);
    patient.forEach(member::await);
    assertThat(proposed.size()).as("a claim and a commit each").isEqualTo(2 * patient.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3 * CLAIMS_PER_ROW})
  void a_turn_goes_first_to_a_caller_that_has_the_time_to_use_it(int lateCallers) {
    List<CompletableFuture<Integer>> late = queue(lateCallers, BRIEF, "a");
    member.advance(BRIEF.minusMillis(100));
    CompletableFuture<Integer> fresh = queue(1, BRIEF, "a").get(0);

    release(ON_A);

    assertThat(member.await(fresh)).isOne();
    assertThat(late).map(member::await).doesNotHaveDuplicates();
  }

  @Test
  void callers_that_also_use_rows_of_their_own_share_the_claims_of_the_contended_one() {
    IntStream.range(0, 50).forEach(own -> queue(1, Calls.TIMEOUT, "a", "own" + own));

    assertThat(proposed.size()).isEqualTo(CLAIMS_PER_ROW);
  }

  @Test
  void a_caller_of_two_hot_rows_gets_its_turn_before_later_callers_of_either() {
    int ahead = 2 * CLAIMS_PER_ROW;
    queue(ahead, Calls.TIMEOUT, "a");
    queue(ahead, Calls.TIMEOUT, "b");
    CompletableFuture<Integer> both = queue(1, Calls.TIMEOUT, "a", "b").get(0);
    queue(4 * ahead, Calls.TIMEOUT, "a");
    queue(4 * ahead, Calls.TIMEOUT, "b");

    release(ON_A);
    release(ON_B);

    // It has more rivals than they do, so those directly behind it may make their claims first.
    assertThat(member.await(both)).isLessThanOrEqualTo(ahead + CLAIMS_PER_ROW);
  }

  @Test
  void a_caller_of_two_rows_does_not_draw_callers_of_one_into_the_backlog_of_the_other() {
    queue(1, Calls.TIMEOUT, "a", "b");
    List<CompletableFuture<Integer>> backlog = queue(5 * CLAIMS_PER_ROW, Calls.TIMEOUT, "a");
    CompletableFuture<Integer> other = queue(1, Calls.TIMEOUT, "b").get(0);

    release(ON_A);
    release(ON_B);
    member.await(other);

    assertThat(backlog.get(CLAIMS_PER_ROW)).isNotDone();
  }

  @Test
  void a_writer_that_has_left_does_not_keep_the_readers_of_its_row_in_one_lane() {
    queueAfterReadingSettings("a");
    CompletableFuture<Integer> writer = queue(1, BRIEF, "settings").get(0);
    IntStream.range(0, 2 * CLAIMS_PER_ROW).forEach(_ -> queueAfterReadingSettings("a"));
    member.advance(BRIEF);
    assertThat(writer).isCompletedExceptionally();
    proposed.clear();

    queueAfterReadingSettings("b");

    assertThat(proposed).singleElement().isInstanceOf(Claim.class);
  }

  private void queueAfterReadingSettings(String key) {
    rows.calls.transact(run -> ScriptedRows.count(run, "settings") + increment(run, key));
    member.advance(Duration.ofMillis(1));
  }

  @Test
  void a_crowd_on_many_rows_fits_in_the_claim_queue_and_nobody_backs_off() {
    List<String> keys = IntStream.range(0, 100).mapToObj(row -> "row" + row).toList();
    List<Claim> foreign =
        IntStream.range(0, keys.size()).mapToObj(i -> foreignClaim(10 + i, keys.get(i))).toList();
    foreign.forEach(member::commit);
    List<CompletableFuture<Integer>> calls = new ArrayList<>();
    for (int round = 0; round < CLAIMS_PER_ROW; round++) {
      keys.forEach(key -> calls.add(increments(Calls.TIMEOUT, key)));
    }
    member.advance(Duration.ofMillis(1));

    assertThat(proposed).hasSize(WaitingLine.CLAIMS_PER_NODE);
    long start = member.time.nanos();
    foreign.forEach(this::release);
    assertThat(calls).map(member::await).isSorted();
    assertThat(member.time.nanos()).isEqualTo(start);
    assertThat(proposed.size()).as("a claim and a commit each").isEqualTo(2 * calls.size());
  }

  @Test
  void a_burst_queues_up_instead_of_proposing_commits_that_must_fail() {
    int callers = 100;
    List<CompletableFuture<Integer>> calls = queue(callers, Calls.TIMEOUT, "unclaimed");

    assertThat(calls).map(member::await).doesNotHaveDuplicates();
    assertThat(proposed)
        .filteredOn(Commit.class::isInstance)
        .hasSizeLessThan(callers + TransactionCall.CONFLICTS_PER_CLAIM);
    assertThat(rows.calls.counts().conflicts()).isLessThan(callers + CLAIMS_PER_ROW);

    proposed.clear();
    member.await(increments(Calls.TIMEOUT, "unclaimed"));
    assertThat(proposed).as("after the burst").singleElement().isInstanceOf(Commit.class);
  }

  @Test
  void a_burst_of_blind_writes_claims_nothing() {
    IntStream.range(0, 100)
        .mapToObj(i -> RawLedger.put(rows.calls, "unclaimed", "value " + i))
        .toList()
        .forEach(member::await);

    assertThat(proposed).hasSize(100).noneMatch(Claim.class::isInstance);
  }

  @Test
  void a_row_that_fills_the_line_refuses_its_excess_and_holds_up_no_other_row() {
    queue(WaitingLine.FULL_LENGTH, Calls.TIMEOUT, "a");
    CompletableFuture<Integer> excess = queue(1, Calls.TIMEOUT, "a").get(0);
    List<CompletableFuture<Integer>> others = queue(3 * CLAIMS_PER_ROW, Calls.TIMEOUT, "b");
    long start = member.time.nanos();

    release(ON_B);

    assertThatThrownBy(() -> member.await(excess))
        .hasMessageContainingAll("OVERLOADED", "waiting for contended rows");
    assertThat(others).map(member::await).isSorted();
    assertThat(member.time.nanos()).isEqualTo(start);
  }

  /// Starts calls that increment the rows, and return the first one. They all get in line.
  @CanIgnoreReturnValue
  private List<CompletableFuture<Integer>> queue(int callers, Duration timeout, String... keys) {
    List<CompletableFuture<Integer>> calls = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      calls.add(increments(timeout, keys));
    }
    member.advance(Duration.ofMillis(1));
    return calls;
  }

  private CompletableFuture<Integer> increments(Duration timeout, String... keys) {
    return rows.calls
        .withTimeout(timeout)
        .transact(run -> Stream.of(keys).map(key -> increment(run, key)).toList().get(0));
  }

  private void release(Claim claim) {
    member.commit(Commit.releasing(claim.id()));
  }
}
