// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClaimQueueTest {
  private static final Duration TURN = Duration.ofSeconds(2);

  private final VirtualTime time = new VirtualTime();
  private final ClaimQueue queue = new ClaimQueue(time);
  private final Map<Long, Claim> added = new HashMap<>();

  @Test
  void a_turn_begins_once_every_earlier_claim_on_its_rows_has_ended() {
    add(claim(1, "a"), claim(2, "b"), claim(3, "a", "b"), claim(4, "c"), claim(5, "a"));
    assertThat(idsWithTurn()).containsExactly(1L, 2L, 4L);

    queue.end(2);
    assertThat(idsWithTurn()).containsExactly(1L, 4L);
    queue.end(1);
    assertThat(idsWithTurn()).containsExactly(3L, 4L);
    queue.end(3);
    assertThat(idsWithTurn()).containsExactly(4L, 5L);
  }

  @Test
  void only_earlier_claims_hold_a_transaction_back() {
    assertThat(queue.isEmpty()).isTrue();
    add(claim(2, "a"), claim(1, "a"), claim(2, "a"));

    assertThat(queue.isEmpty()).isFalse();
    assertThat(isHeldBack(claim(1, "a"))).isFalse();
    assertThat(isHeldBack(claim(2, "a"))).isTrue();
    assertThat(isHeldBack(claim(9, "a"))).isTrue();
    assertThat(isHeldBack(claim(9, "b"))).isFalse();
  }

  @Test
  void a_dead_node_costs_one_turn_however_many_claims_it_has() {
    LongStream.rangeClosed(1, 50).forEach(id -> add(claimOn(/* node= */ 7, id, TURN, "a")));
    add(claim(51, "a"));
    CompletableFuture<Void> waiting = queue.turnOf(2);

    time.await(queue.turnOf(51));

    assertThat(time.nanos()).isEqualTo(TURN.toNanos());
    assertThat(waiting).isDone();
    assertThat(idsWithTurn()).containsExactly(51L);
  }

  @Test
  void a_turn_that_ends_in_time_leaves_its_nodes_other_claims() {
    add(claimOn(7, 1, TURN, "a"), claimOn(7, 2, TURN.multipliedBy(2), "a"));
    queue.end(1);

    time.await(time.after(TURN.plusSeconds(1)));

    assertThat(isQueued(2)).isTrue();
  }

  @Test
  void turns_and_the_queue_are_limited() {
    assertThat(ClaimQueue.turnFor(Duration.ofMillis(200))).hasMillis(1400);
    assertThat(ClaimQueue.turnFor(Duration.ofMinutes(1))).isEqualTo(ClaimQueue.MAX_TURN);
    add(claimOn(7, 0, Duration.ofDays(1), "a"));
    LongStream.rangeClosed(1, ClaimQueue.MAX_CLAIMS).forEach(id -> add(claim(id, "a")));

    assertThat(isQueued(ClaimQueue.MAX_CLAIMS - 1)).isTrue();
    assertThat(isQueued(ClaimQueue.MAX_CLAIMS)).isFalse();
    time.await(queue.turnOf(1));
    assertThat(time.nanos()).isEqualTo(ClaimQueue.MAX_TURN.toNanos());
  }

  private List<Long> idsWithTurn() {
    return LongStream.range(0, 100)
        .filter(id -> isQueued(id) && queue.turnOf(id).isDone())
        .boxed()
        .toList();
  }

  private boolean isHeldBack(Claim claim) {
    return queue.conflictAhead(Optional.of(claim.id()), claim.reads(), claim.writes()).isPresent();
  }

  private boolean isQueued(long id) {
    return added.containsKey(id) && queue.contains(added.get(id));
  }

  private void add(Claim... claims) {
    for (Claim claim : claims) {
      added.put(claim.id(), claim);
      queue.add(claim);
    }
  }

  /// Each of these claims is from a node of its own.
  private static Claim claim(long id, String... rows) {
    return claimOn(1000 + id, id, TURN, rows);
  }

  private static Claim claimOn(long node, long id, Duration turn, String... rows) {
    Footprint keys = Footprint.of(Stream.of(rows).map(Bytes::utf8).map(Footprint::rangeOf));
    return new Claim(id, node, turn.toMillis(), keys, keys);
  }
}
