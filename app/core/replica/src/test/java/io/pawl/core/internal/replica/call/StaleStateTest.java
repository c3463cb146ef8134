// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.RawLedger.storedKey;
import static io.pawl.core.internal.replica.call.ScriptedRows.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.MemberRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The calls that start without a read barrier, on a follower that lags. In virtual time.
final class StaleStateTest {
  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;

  /// What each run of the function has read.
  private final List<String> runs = new ArrayList<>();

  @BeforeEach
  void catchUp() {
    rows.set("a", "old");
    member.await(member.replica.consensus().catchUp());
    member.log.barriers = 0;
  }

  @Test
  void a_write_needs_a_barrier_only_once_a_second() {
    member.peers.n1.role = MemberRole.LEADER;
    writeTwice();
    assertThat(member.log.barriers).isZero();

    member.advance(Duration.ofSeconds(1));
    writeTwice();
    assertThat(member.log.barriers).isOne();
  }

  @Test
  void a_follower_applies_its_own_commit_before_it_runs_another_function() {
    member.await(RawLedger.put(rows.calls, "a", "own"));

    assertThat(transactAfterRead(StaleStateTest::write)).isEqualTo("own");
    assertThat(runs).containsExactly("own");
  }

  private void writeTwice() {
    member.await(RawLedger.put(rows.calls, "b", "1"));
    member.await(RawLedger.put(rows.calls, "b", "2"));
  }

  @Test
  void a_commit_that_has_read_a_stale_row_is_refused() {
    member.log.commitElsewhere(rows.put("a", "new"));

    assertThat(transactAfterRead(StaleStateTest::write)).isEqualTo("new");
    assertThat(runs).containsExactly("old", "new");
  }

  @Test
  void a_stale_result_is_discarded() {
    member.log.commitElsewhere(rows.put("a", "new"));

    assertThat(transactAfterRead(run -> {})).isEqualTo("new");
    assertThat(runs).containsExactly("old", "new");
  }

  @Test
  void a_result_is_kept_if_only_other_rows_were_stale() {
    member.log.commitElsewhere(rows.put("b", "new"));

    assertThat(transactAfterRead(run -> {})).isEqualTo("old");
    assertThat(runs).containsExactly("old");
    assertThat(member.log.barriers).isOne();
  }

  @Test
  void a_stale_exception_is_discarded() {
    member.log.commitElsewhere(rows.put("a", "new"));

    assertThatThrownBy(() ->
            transactAfterRead(run -> {
              throw new IllegalStateException(get(run, "a"));
            }))
        .hasRootCauseMessage("new");
  }

  @Test
  void a_limit_that_only_a_stale_run_exceeds_is_not_reported() {
    member.log.commitElsewhere(rows.put("a", "new"));

    String result =
        transactAfterRead(run -> {
          for (int i = 0; get(run, "a").equals("old"); i++) {
            get(run, "x".repeat(100_000) + i);
          }
        });

    assertThat(result).isEqualTo("new");
  }

  @Test
  void a_full_store_fails_only_a_run_on_current_rows() {
    Result full = new Result.Refused(StoreError.DISK_SPACE_LOW, "");
    member.log.script.addAll(List.of(proposal -> full, proposal -> full));
    member.log.commitElsewhere(rows.put("a", "new"));

    assertThatThrownBy(() -> transactAfterRead(StaleStateTest::write))
        .hasMessageContaining("DISK_SPACE_LOW");
    assertThat(runs).containsExactly("old", "new");
  }

  @Test
  void without_a_quorum_only_a_stale_read_has_a_result() {
    member.log.commitElsewhere(rows.put("a", "new"));
    member.log.hasQuorum = false;

    assertThat(readStale()).isEqualTo("old");
    assertThat(member.log.barriers).isZero();
    assertThatThrownBy(() -> transactAfterRead(run -> {}))
        .hasMessageContaining("TRANSACTION_TIMED_OUT");
  }

  private static void write(Run run) {
    run.put(storedKey("b"), Bytes.EMPTY, () -> {});
  }

  private String transactAfterRead(Consumer<Run> rest) {
    return member.await(
        rows.calls.transact(run -> {
          String value = get(run, "a");
          runs.add(value);
          rest.accept(run);
          return value;
        }));
  }

  private String readStale() {
    return member.await(rows.calls.readStale(run -> get(run, "a")));
  }
}
