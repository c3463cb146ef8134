// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.call.ScriptedRows.get;
import static io.pawl.core.internal.replica.call.ScriptedRows.scan;
import static io.pawl.core.internal.replica.store.Direction.DESCENDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.Purpose;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a watch's listener is told, whatever happens to its member. In virtual time.
final class WatchTest {
  private static final Duration MOMENT = Duration.ofMillis(10);

  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;
  private final List<String> events = new ArrayList<>();

  /// Runs inside the listener.
  private Consumer<String> onResult = result -> {};

  @Test
  void it_starts_with_every_acknowledged_write_and_reruns_only_for_what_it_has_read() {
    member.log.commitElsewhere(rows.put("pointer", "a"));
    watch(run -> get(run, get(run, "pointer")));

    set("b", "unread");
    set("a", "1");
    set("pointer", "b");
    set("a", "no longer read");
    member.rotate(Purpose.STORAGE);
    member.rotate(Purpose.RAFT);
    member.runJobs();

    assertThat(events).containsExactly("none", "1", "unread");
  }

  @Test
  void it_notices_a_new_row_in_a_range() {
    watch(run -> scan(run, DESCENDING, 1).toString());

    set("b", "first");
    set("a", "below the page");
    set("c", "second");

    assertThat(events).containsExactly("[]", "[first]", "[second]");
  }

  @Test
  void a_change_during_the_function_or_the_listener_is_not_missed() {
    onResult =
        result -> {
          if (result.equals("during the function")) {
            rows.set("a", "skipped");
            rows.set("a", "during the listener");
          }
        };

    watch(run -> {
      String value = get(run, "a");
      if (value.equals("none")) {
        rows.set("a", "during the function");
      }
      return value;
    });

    assertThat(events).containsExactly("none", "during the function", "during the listener");
  }

  @Test
  void it_survives_a_snapshot_and_a_repair(@TempDir Path directory) {
    watch(run -> get(run, "a"));

    member.log.commitElsewhere(rows.put("a", "in a snapshot"));
    rows.installSnapshot(directory);
    member.advance(MOMENT);
    member.log.commitElsewhere(rows.put("a", "during a repair"));
    rows.repair();
    member.advance(MOMENT);

    assertThat(events).containsExactly("none", "in a snapshot", "during a repair");
  }

  @Test
  void an_outage_is_reported_once_and_ends_with_a_result() {
    watch(run -> get(run, "a"));

    for (int outage = 0; outage < 2; outage++) {
      member.log.hasQuorum = false;
      member.advance(Duration.ofSeconds(4));
      assertThat(events).last().isEqualTo("none");
      member.advance(Duration.ofSeconds(3));
      assertThat(events).last().isEqualTo("NO_LEADER");
      member.advance(Duration.ofMinutes(1));
      member.log.hasQuorum = true;
      member.advance(Duration.ofSeconds(2));
    }

    assertThat(events).containsExactly("none", "NO_LEADER", "none", "NO_LEADER", "none");
  }

  @Test
  void a_function_that_is_stuck_makes_it_stale_and_does_not_run_twice_at_once() {
    AtomicInteger runs = new AtomicInteger();
    watch(run -> {
      if (runs.incrementAndGet() == 1) {
        member.advance(Duration.ofMinutes(5));
        events.add("returns");
      }
      return get(run, "a");
    });
    member.advance(Duration.ofSeconds(2));

    assertThat(events).containsExactly("TRANSACTION_TIMED_OUT", "returns", "none");
  }

  @Test
  void idle_watches_share_one_barrier_a_second_and_closed_ones_cost_nothing() {
    List<RunningWatch<String>> watches =
        Stream.generate(() -> open(run -> get(run, "a"))).limit(Watches.MAX_WATCHES).toList();
    member.advance(MOMENT);
    assertThatThrownBy(() -> open(run -> ""))
        .hasMessageContainingAll("OVERLOADED", "10000 watches");
    member.await(RawLedger.get(rows.calls, "other calls have their own limit"));

    member.log.barriers = 0;
    member.advance(Duration.ofSeconds(10));
    watches.forEach(RunningWatch::close);
    set("a", "too late");
    member.advance(Duration.ofMinutes(1));

    assertThat(member.log.barriers).isBetween(10, 11);
    assertThat(events).hasSize(Watches.MAX_WATCHES);
    assertThat(watches).allMatch(it -> it.failure().isEmpty());
    assertThat(watch(run -> "room again").failure()).isEmpty();
  }

  @Test
  void an_exception_ends_only_its_own_watch_even_if_it_looks_transient() {
    Fault thrown = LogError.NO_LEADER.fault("");
    onResult =
        result -> {
          if (result.equals("bad")) {
            throw thrown;
          }
        };
    RunningWatch<String> badListener = watch(run -> "bad");
    RunningWatch<String> badFunction =
        watch(run -> {
          throw thrown;
        });
    watch(run -> get(run, "a"));

    set("a", "1");

    assertThat(badListener.failure()).containsSame(thrown);
    assertThat(badFunction.failure()).containsSame(thrown);
    assertThat(events).containsExactly("bad", "fails", "fails", "none", "1");
  }

  @Test
  void a_failure_is_listed_without_its_message_until_every_watch_that_it_has_ended_is_closed() {
    Run.Function<String> failing =
        run -> {
          throw new IllegalStateException("A secret.");
        };
    RunningWatch<String> first = watch(failing);
    RunningWatch<String> second = watch(failing);

    first.close();
    first.close();
    assertThat(rows.calls.watchFailures()).containsExactly("java.lang.IllegalStateException");

    second.close();
    assertThat(rows.calls.watchFailures()).isEmpty();
  }

  @Test
  void each_result_is_delivered_before_its_thread_computes_another() {
    for (String name : List.of("first", "second")) {
      watch(run -> {
        events.add("runs");
        return name + " " + get(run, "a");
      });
    }
    events.clear();

    set("a", "1");

    assertThat(events).containsExactly("runs", "first 1", "runs", "second 1");
  }

  @Test
  void it_ends_with_its_node() {
    RunningWatch<String> watch = watch(run -> get(run, "a"));

    rows.calls.abort(StoreError.STORE_CLOSED.fault("Stopped."));

    member.advance(MOMENT);
    assertThat(watch.failure().orElseThrow()).hasMessageStartingWith("STORE_CLOSED");
    assertThat(events).containsExactly("none", "fails");
    assertThatThrownBy(() -> open(run -> "")).hasMessageStartingWith("STORE_CLOSED");
  }

  private void set(String key, String value) {
    rows.set(key, value);
    member.advance(MOMENT);
  }

  private RunningWatch<String> watch(Run.Function<String> function) {
    RunningWatch<String> watch = open(function);
    member.advance(MOMENT);
    return watch;
  }

  private RunningWatch<String> open(Run.Function<String> function) {
    return rows.calls.watch(
        function,
        new WatchListener<>() {
          @Override
          public void onResult(String result) {
            events.add(result);
            onResult.accept(result);
          }

          @Override
          public void onStale(Fault reason) {
            events.add(reason.sentinel().name());
          }

          @Override
          public void onFailure(Throwable cause) {
            events.add("fails");
          }
        });
  }
}
