// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.DataKey.Purpose.STORAGE;
import static io.pawl.core.Ledger.ENTRIES;
import static io.pawl.domain.fault.CoreError.INTERRUPTED;
import static io.pawl.domain.fault.CoreError.OUTCOME_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.call.CallObserver;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// Interrupts a blocking call at each of its stages. [VirtualThreadsTest] does so at random, and on
/// a real node.
final class InterruptTest {
  private final ScriptedReplica member = ScriptedReplica.bootstrapped();
  private final Database database = new Database(member.calls);
  private final List<String> events = new ArrayList<>();

  @Test
  void a_thread_that_is_already_interrupted_starts_nothing() {
    List<ThrowingCallable> calls =
        List.of(
            () -> database.run(tx -> events.add("ran")),
            () -> database.readStale(view -> events.add("ran")),
            () -> database.keys().rotate(STORAGE),
            database::members);

    for (ThrowingCallable call : calls) {
      interrupt();
      assertFailsWith(INTERRUPTED, call);
    }

    assertThat(events).isEmpty();
    assertThat(member.log.received).isEmpty();
  }

  @Test
  void a_call_that_waits_for_a_quorum_ends_at_once() {
    member.log.hasQuorum = false;
    long start = member.time.nanos();
    member.time.schedule(Duration.ofSeconds(1), InterruptTest::interrupt);

    assertFailsWith(INTERRUPTED, this::stored);

    assertThat(Duration.ofNanos(member.time.nanos() - start)).hasSeconds(1);
  }

  @Test
  void an_interrupt_just_before_the_function_starts_cancels_the_call() {
    member.calls.observe(
        new CallObserver() {
          @Override
          public Runs onCall(CallMode mode, CompletableFuture<?> outcome) {
            return new Runs() {
              @Override
              public void onRun() {
                interrupt();
              }
            };
          }
        });

    assertFailsWith(INTERRUPTED, () -> database.run(tx -> events.add("ran")));

    assertThat(events).isEmpty();
  }

  @Test
  void another_exception_of_an_interrupted_function_becomes_the_cause() {
    RuntimeException own = new IllegalStateException();

    Fault fault =
        assertFailsWith(
            INTERRUPTED,
            () ->
                database.run(tx -> {
                  interrupt();
                  throw own;
                }));

    assertThat(Throwables.getCausalChain(fault)).contains(own);
  }

  @Test
  void a_function_that_is_interrupted_commits_nothing() {
    assertFailsWith(
        INTERRUPTED,
        () ->
            database.run(tx -> {
              tx.put(ENTRIES, "key", "value");
              interrupt();
            }));

    assertThat(stored()).isEmpty();
  }

  @Test
  void a_long_read_stops_at_its_next_row() {
    database.run(tx -> List.of("a", "b").forEach(key -> tx.put(ENTRIES, key, "value")));

    assertFailsWith(
        INTERRUPTED,
        () ->
            database.read(view -> {
              view.stream(ENTRIES, KeyRange.all())
                  .forEach(row -> {
                    events.add(row.key());
                    interrupt();
                  });
              return true;
            }));

    assertThat(events).containsExactly("a");
  }

  /// After any other exception, the call would first wait to confirm what the function has read.
  @Test
  void a_function_that_throws_interrupted_exception_ends_its_call() {
    InterruptedException own = new InterruptedException();
    database.run(tx -> tx.put(ENTRIES, "key", "old"));

    Throwable thrown =
        catchThrowable(() ->
            database.run(tx -> {
              events.add(tx.get(ENTRIES, "key").orElseThrow());
              member.log.hasQuorum = false;
              throw own;
            }));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(thrown).isSameAs(own);
    assertThat(events).containsExactly("old");
  }

  @Test
  void the_outcome_of_a_commit_that_is_under_way_is_unknown() {
    member.register();
    member.log.loseNextResponse(InterruptTest::interrupt);

    Fault fault =
        assertFailsWith(OUTCOME_UNKNOWN, () -> database.run(tx -> tx.put(ENTRIES, "key", "value")));

    assertThat(stored()).contains("value");
    assertThat(fault.sentinel().kind().retry().isAutomatic()).as("safe to retry").isFalse();
  }

  @Test
  void a_rekey_stops_and_says_that_it_must_be_repeated() {
    Fault fault =
        assertFailsWith(
            INTERRUPTED,
            () ->
                database
                    .keys()
                    .rekey(progress -> {
                      events.add(progress.stage().name());
                      interrupt();
                    }));
    member.advance(Duration.ofMinutes(1));

    assertThat(fault.remedy()).contains("Call it again");
    assertThat(events).containsExactly("ROTATING");
    assertThat(member.log.received).isEmpty();
  }

  private Optional<String> stored() {
    return database.read(view -> view.get(ENTRIES, "key"));
  }

  private static void interrupt() {
    Thread.currentThread().interrupt();
  }

  /// Also checks that the thread has kept its flag, and clears it.
  @CanIgnoreReturnValue
  private static Fault assertFailsWith(Sentinel error, ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(thrown).isInstanceOf(Fault.class);
    Fault fault = (Fault) thrown;
    assertThat(fault.sentinel()).isEqualTo(error);
    return fault;
  }
}
