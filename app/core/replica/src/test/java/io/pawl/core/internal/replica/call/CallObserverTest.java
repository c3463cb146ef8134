// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.call.ScriptedRows.get;
import static io.pawl.core.internal.replica.call.ScriptedRows.increment;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a simulation learns about an application's calls.
final class CallObserverTest implements CallObserver, CallObserver.Runs {
  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;
  private final List<String> events = new ArrayList<>();
  private int forcedReruns;

  @BeforeEach
  void observe() {
    member.await(member.replica.consensus().catchUp());
    rows.calls.observe(this);
  }

  @Test
  void a_forced_rerun_commits_only_the_last_run() {
    forcedReruns = 1;

    transact(run -> increment(run, "a"));

    assertThat(events).containsExactly("runs", "FORCED", "runs");
    assertThat(member.await(RawLedger.get(rows.calls, "a"))).contains("1");
  }

  @Test
  void a_run_whose_commit_is_refused_is_discarded_as_a_conflict() {
    member.log.commitElsewhere(rows.put("a", "1"));

    transact(run -> increment(run, "a"));

    assertThat(events).containsExactly("runs", "CONFLICT", "runs");
  }

  @Test
  void a_run_without_writes_is_discarded_if_the_barrier_shows_that_it_was_stale() {
    member.log.commitElsewhere(rows.put("a", "1"));

    transact(run -> get(run, "a"));

    assertThat(events).containsExactly("runs", "ROWS_MAY_BE_STALE", "runs");
  }

  @Test
  void a_run_that_yields_to_a_claim_is_discarded_and_counted_as_a_conflict() {
    member.commit(ScriptedRows.foreignClaim(1, "a"));

    transact(run -> increment(run, "a"));

    assertThat(events).containsExactly("runs", "ROWS_CLAIMED", "runs");
    assertThat(rows.calls.counts().conflicts()).isOne();
  }

  @Test
  void each_exception_of_a_watchs_listener_is_reported() {
    rows.calls.watch(
        run -> get(run, "a"),
        new WatchListener<String>() {
          @Override
          public void onResult(String result) {
            throw new IllegalStateException("From onResult.");
          }

          @Override
          public void onStale(Fault reason) {}

          @Override
          public void onFailure(Throwable cause) {
            throw new IllegalStateException("From onFailure.");
          }
        });

    member.advance(Duration.ofSeconds(1));

    assertThat(events).containsExactly("From onResult.", "From onFailure.");
  }

  private void transact(Run.Function<Object> function) {
    member.await(rows.calls.transact(function));
  }

  @Override
  public Runs onCall(CallMode mode, CompletableFuture<?> outcome) {
    return this;
  }

  @Override
  public void onRun() {
    events.add("runs");
  }

  @Override
  public boolean forcesRerun() {
    return forcedReruns-- > 0;
  }

  @Override
  public void onDiscard(Discard reason) {
    events.add(reason.name());
  }

  @Override
  public void onWatchFailure(Throwable failure) {
    events.add(String.valueOf(failure.getMessage()));
  }
}
