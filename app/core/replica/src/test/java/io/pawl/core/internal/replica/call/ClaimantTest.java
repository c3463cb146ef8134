// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static com.google.common.base.Preconditions.checkState;
import static io.pawl.core.internal.replica.RawLedger.storedKey;
import static io.pawl.core.internal.replica.call.ScriptedRows.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.transaction.ClaimQueue;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When a transaction claims its rows, and when it gives way. In virtual time.
final class ClaimantTest {
  private static final Footprint ROW = Footprint.of(Stream.of(Footprint.rangeOf(storedKey("a"))));
  private static final Claim FOREIGN = new Claim(1, 2, 3000, ROW, ROW);

  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;
  private final List<Command> proposed = new ArrayList<>();

  @BeforeEach
  void recordProposals() {
    member.log.script.addAll(
        Collections.nCopies(
            100,
            proposal -> {
              proposed.add(proposal.command());
              return member.log.commit(proposal);
            }));
  }

  @Test
  void it_claims_its_rows_at_the_third_loss_and_its_commit_ends_the_claim() {
    member.await(update(/* losses= */ 3, run -> member.advance(Duration.ofMillis(200))));

    assertThat(proposed).hasSize(2);
    Claim claim = (Claim) proposed.get(0);
    assertThat(claim)
        .isEqualTo(
            new Claim(claim.id(), member.replica.transactions().node().bits(), 1400, ROW, ROW));
    assertThat(((Commit) proposed.get(1)).claim()).contains(claim.id());
    assertThat(rows.calls.counts().conflicts()).isEqualTo(3);
    assertNoClaimRemains();
  }

  @Test
  void it_makes_no_claim_before_that() {
    member.await(update(2, run -> {}));

    assertThat(proposed)
        .singleElement()
        .extracting(it -> ((Commit) it).claim())
        .isEqualTo(Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "6, 2"})
  void it_keeps_its_turn_until_it_has_lost_three_more_times(int losses, int claims) {
    member.await(update(losses, run -> {}));

    assertThat(proposed).filteredOn(Claim.class::isInstance).hasSize(claims);
    assertNoClaimRemains();
  }

  @Test
  void a_function_that_would_outlast_its_turn_claims_none() {
    member.await(update(3, run -> member.advance(ClaimQueue.MAX_TURN)));

    assertThat(proposed).noneMatch(Claim.class::isInstance);
  }

  @Test
  void large_transactions_on_other_rows_neither_wait_nor_make_each_other_wait() {
    member.commit(FOREIGN);
    member.await(updateAround("a", "around"));
    assertThat(proposed).noneMatch(Claim.class::isInstance);

    CompletableFuture<?> heldBack = updateAround("a", "");
    member.advance(Duration.ofMillis(1));
    member.await(updateAround("a", "also around"));

    assertThat(heldBack).isNotDone();
    assertThat(proposed).filteredOn(Claim.class::isInstance).hasSize(1);
  }

  /// Updates one key, which is the center plus the suffix, and too many on both sides to list.
  private CompletableFuture<?> updateAround(String center, String suffix) {
    Stream<String> sides = IntStream.range(0, 30).boxed().flatMap(n -> Stream.of("A" + n, "z" + n));
    List<Bytes> keys =
        Stream.concat(sides, Stream.of(center)).map(key -> storedKey(key + suffix)).toList();
    return rows.calls.transact(run -> {
      keys.forEach(key -> run.put(key, run.get(key).orElse(Bytes.EMPTY), () -> {}));
      return true;
    });
  }

  @Test
  void even_a_blind_write_queues_behind_a_claim_until_that_is_released() {
    member.commit(FOREIGN);
    member.await(RawLedger.put(rows.calls, "b", "unclaimed"));
    CompletableFuture<String> write = RawLedger.put(rows.calls, "a", "claimed");
    member.advance(Duration.ofSeconds(1));
    assertThat(write).isNotDone();

    member.commit(Commit.releasing(FOREIGN.id()));
    member.await(write);

    assertThat(member.time.millis()).isEqualTo(1000);
    assertThat(proposed).map(it -> it instanceof Claim).containsExactly(false, true, false);
  }

  @Test
  void a_dead_caller_delays_writers_for_its_turn_and_readers_not_at_all() {
    member.commit(FOREIGN);

    member.await(RawLedger.get(rows.calls, "a"));
    assertThat(member.time.millis()).isZero();
    member.await(update(0, run -> {}));
    assertThat(member.time.millis()).isEqualTo(FOREIGN.turnMillis());
  }

  @Test
  void a_call_that_times_out_in_the_queue_had_no_effect_and_leaves_the_queue() {
    member.commit(FOREIGN);

    CompletableFuture<Boolean> call =
        rows.calls.withTimeout(Duration.ofSeconds(1)).transact(ClaimantTest::put);

    assertThatThrownBy(() -> member.await(call))
        .hasMessageContainingAll("TRANSACTION_TIMED_OUT", "claimed the same rows");
    member.commit(Commit.releasing(FOREIGN.id()));
    assertNoClaimRemains();
  }

  @Test
  void a_function_that_throws_during_its_turn_releases_it() {
    AtomicInteger runs = new AtomicInteger();

    assertThatThrownBy(() -> member.await(update(3, run -> checkState(runs.incrementAndGet() < 4))))
        .hasCauseInstanceOf(IllegalStateException.class);

    assertThat(proposed.get(0)).isInstanceOf(Claim.class);
    assertNoClaimRemains();
  }

  @Test
  void a_claim_that_is_lost_affects_only_fairness() {
    member.log.script.addFirst(claim -> new Result.Unknown());

    member.await(update(3, run -> {}));

    assertThat(member.await(RawLedger.get(rows.calls, "a"))).contains("updated");
  }

  private void assertNoClaimRemains() {
    member.advance(Duration.ofMillis(1));
    member.log.catchUp();
    assertThat(member.replica.transactions().claims().isEmpty()).isTrue();
  }

  /// Reads and writes a row, which another member changes during the first runs.
  private CompletableFuture<Boolean> update(int losses, Consumer<Run> work) {
    AtomicInteger runs = new AtomicInteger();
    return rows.calls
        .withTimeout(Duration.ofMinutes(5))
        .transact(run -> {
          get(run, "a");
          work.accept(run);
          if (runs.incrementAndGet() <= losses) {
            rows.set("a", "changed");
          }
          return put(run);
        });
  }

  private static boolean put(Run run) {
    run.put(storedKey("a"), Bytes.utf8("updated"), () -> {});
    return true;
  }
}
