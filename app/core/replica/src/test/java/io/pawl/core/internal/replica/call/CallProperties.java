// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/// When a call is retried, and when it gives up. In virtual time.
final class CallProperties {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Fault noLeader = LogError.NO_LEADER.fault("n1 is down.");
  private VirtualTime time = new VirtualTime();

  @Property
  void transient_failures_are_retried_until_the_timeout_with_a_growing_but_bounded_delay(
      @ForAll @Size(max = 30) List<@IntRange(max = 100) Integer> millisPerAttempt) {
    time = new VirtualTime();
    Call<Boolean> call = newCall(Duration.ZERO);
    long expectedDelay = 2;
    for (int millis : millisPerAttempt) {
      time.await(time.after(Duration.ofMillis(millis)));
      Duration failedAt = Duration.ofNanos(time.nanos());
      Optional<Duration> delay = delayAfter(noLeader, call);
      if (failedAt.compareTo(TIMEOUT) >= 0) {
        assertThat(failureOf(call))
            .hasMessageStartingWith("TRANSACTION_TIMED_OUT: Gave up after " + failedAt.toMillis())
            .hasCause(noLeader);
        return;
      }
      assertThat(delay).contains(Duration.ofMillis(expectedDelay).minusNanos(1));
      expectedDelay = Math.min(2 * expectedDelay, 200);
    }
  }

  @Example
  void a_final_refusal_is_retried_only_if_the_policy_lists_it() {
    Call<Boolean> call = newCall(Duration.ZERO);
    Fault refusal = CoreError.KEY_ACTIVE.fault("");

    assertThat(delayAfter(CoreError.TRANSACTION_CONFLICT.fault(""), call)).isPresent();
    assertThat(delayAfter(refusal, call)).isEmpty();
    assertThat(failureOf(call)).isSameAs(refusal);
  }

  @Example
  void the_last_attempt_gets_the_grace_period_and_reports_its_own_failure() {
    Call<Boolean> failing = newCall(TIMEOUT);
    Call<Boolean> stuck = newCall(TIMEOUT);
    Call<Boolean> restarted = newCall(TIMEOUT);
    List.of(failing, stuck, restarted).forEach(Call::enforceDeadline);
    time.await(time.after(TIMEOUT));
    restarted.restartTimeout();

    assertThat(delayAfter(noLeader, failing)).isEmpty();
    assertThat(failureOf(failing)).isSameAs(noLeader);
    assertThat(delayAfter(noLeader, restarted)).isPresent();
    time.runUntil(stuck.outcome()::hasEnded);
    assertThat(failureOf(stuck)).hasMessageContaining("Gave up after 2000 ms.");
    assertThat(restarted.outcome().hasEnded()).isFalse();
  }

  /// Returns the time until the next attempt, or empty if the call ends instead.
  private Optional<Duration> delayAfter(Fault failure, Call<?> call) {
    long start = time.nanos();
    AtomicBoolean isRetryable = new AtomicBoolean();
    call.retryOrFail(failure, () -> isRetryable.set(true));
    time.runUntil(() -> isRetryable.get() || call.outcome().hasEnded());
    return isRetryable.get()
        ? Optional.of(Duration.ofNanos(time.nanos() - start))
        : Optional.empty();
  }

  private static Throwable failureOf(Call<?> call) {
    return call.outcome().future().handle((value, thrown) -> thrown).join();
  }

  /// Returns a call that always draws the longest possible delay.
  private Call<Boolean> newCall(Duration grace) {
    Entropy allOnes = bytes -> Arrays.fill(bytes, (byte) -1);
    return new Call<>(
        new Call.Host(() -> fail("No replica."), time, allOnes),
        new Call.Policy(
            Set.of(CoreError.TRANSACTION_CONFLICT),
            TIMEOUT,
            grace,
            CoreError.TRANSACTION_TIMED_OUT));
  }
}
