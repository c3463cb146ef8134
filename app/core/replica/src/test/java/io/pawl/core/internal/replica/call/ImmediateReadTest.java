// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.call.ScriptedRows.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Blocking reads on a member whose log can skip the read barrier. In virtual time.
final class ImmediateReadTest {
  private final ScriptedRows rows = new ScriptedRows();
  private final AtomicInteger runs = new AtomicInteger();

  @BeforeEach
  void catchUp() {
    rows.set("a", "1");
    rows.member.log.canSkipBarrier = true;
    rows.member.log.barriers = 0;
  }

  @Test
  void only_a_current_member_reads_without_a_barrier() throws Exception {
    assertThat(read(run -> get(run, "a"))).isEqualTo("1");
    assertThat(rows.member.log.barriers).isZero();

    rows.member.log.canSkipBarrier = false;
    rows.member.log.commitElsewhere(rows.put("a", "2"));

    assertThat(read(run -> get(run, "a"))).isEqualTo("2");
    assertThat(runs).hasValue(2);
  }

  @Test
  void it_fails_once_its_time_is_up_even_if_the_function_returns() {
    Run.Function<String> slow =
        run -> {
          String value = get(run, "a");
          rows.member.advance(Calls.TIMEOUT.plusSeconds(1));
          return value;
        };

    assertThatThrownBy(() -> read(slow))
        .hasMessageContainingAll("TRANSACTION_TIMED_OUT", "31000 ms", "still running");
    assertThat(runs).hasValue(1);
  }

  @Test
  void a_retry_gets_only_the_time_that_is_left() {
    Run.Function<String> slowAndRetried =
        run -> {
          rows.member.advance(Duration.ofSeconds(20));
          if (runs.get() == 1) {
            rows.repair();
          }
          return get(run, "a");
        };

    assertThatThrownBy(() -> read(slowAndRetried)).hasMessageStartingWith("TRANSACTION_TIMED_OUT");
    assertThat(runs).hasValue(2);
  }

  @Test
  void the_stop_of_the_node_ends_it_at_its_next_read() {
    Run.Function<String> endless =
        run -> {
          rows.calls.abort(StoreError.STORE_CLOSED.fault("The node has stopped."));
          get(run, "a");
          throw new AssertionError("The read should have failed.");
        };

    assertThatThrownBy(() -> read(endless)).hasMessageContaining("The node has stopped.");
    assertThatThrownBy(() -> read(endless)).hasMessageContaining("The node has stopped.");
    assertThat(runs).hasValue(1);
  }

  @Test
  void an_interrupt_ends_it_and_keeps_the_next_from_starting() {
    Run.Function<String> interrupted =
        run -> {
          Thread.currentThread().interrupt();
          return "unwanted";
        };

    assertThatThrownBy(() -> read(interrupted)).hasMessageStartingWith("INTERRUPTED");
    assertThatThrownBy(() -> read(interrupted)).hasMessageStartingWith("INTERRUPTED");
    assertThat(Thread.interrupted()).isTrue();
    assertThat(runs).hasValue(1);
  }

  @Test
  void the_functions_own_exception_is_not_retried() {
    Fault own = LogError.NO_LEADER.fault("From another database.");
    Run.Function<String> failing =
        _ -> {
          throw own;
        };

    assertThatThrownBy(() -> read(failing)).isSameAs(own);
    assertThat(runs).hasValue(1);
  }

  private String read(Run.Function<String> function) throws Exception {
    return rows.calls.runAndWait(
        CallMode.READ,
        run -> {
          runs.incrementAndGet();
          return function.apply(run);
        });
  }
}
