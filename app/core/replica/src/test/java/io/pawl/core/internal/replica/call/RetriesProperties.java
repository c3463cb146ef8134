// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** The decisions of a call, without a cluster, a thread or a timer. */
final class RetriesProperties {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private static final RequestId ID = new RequestId(0, 0, 1);

  private final Fault noLeader = LogError.NO_LEADER.fault("n1 is down.");
  private final Fault conflict = CoreError.TRANSACTION_CONFLICT.fault("A row has changed.");

  @Property
  void transient_failures_are_retried_until_the_timeout_with_a_growing_but_bounded_delay(
      @ForAll @Size(max = 30) List<@IntRange(max = 100) Integer> millisPerAttempt) {
    Retries retries = retries(Duration.ZERO);
    Duration elapsed = Duration.ZERO;
    long expectedDelay = 2;
    for (int millis : millisPerAttempt) {
      elapsed = elapsed.plusMillis(millis);
      Retries.Decision decision = retries.afterFailure(noLeader, 7 + elapsed.toNanos());
      if (elapsed.compareTo(TIMEOUT) >= 0) {
        assertThat(((Retries.GiveUp) decision).cause())
            .hasMessageStartingWith("TRANSACTION_TIMED_OUT: Gave up after " + elapsed.toMillis())
            .hasCause(noLeader);
        return;
      }
      Retries.Retry retry = (Retries.Retry) decision;
      assertThat(retry.maxDelay()).hasMillis(expectedDelay);
      expectedDelay = Math.min(2 * expectedDelay, 200);
      retries = retry.next();
    }
  }

  @Example
  void a_final_refusal_is_retried_only_if_the_policy_lists_it() {
    Fault refusal = CoreError.KEY_ACTIVE.fault("");

    assertThat(retries(Duration.ZERO).afterFailure(refusal, 7))
        .isEqualTo(new Retries.GiveUp(refusal));
    assertThat(retries(Duration.ZERO).afterFailure(conflict, 7)).isInstanceOf(Retries.Retry.class);
  }

  @Example
  void the_last_attempt_gets_the_grace_period_and_reports_its_own_failure() {
    Retries retries = retries(TIMEOUT);
    long late = 7 + TIMEOUT.toNanos();

    assertThat(retries.timeLeft(late)).contains(TIMEOUT);
    assertThat(retries.timeLeft(late + TIMEOUT.toNanos())).isEmpty();
    assertThat(retries.afterFailure(noLeader, late)).isEqualTo(new Retries.GiveUp(noLeader));
    assertThat(retries.extendedAt(late).afterFailure(noLeader, late))
        .isInstanceOf(Retries.Retry.class);
  }

  enum Response {
    LOST,
    NO_LEADER,
    CONFLICT
  }

  @Property
  void the_outcome_is_unknown_exactly_if_a_response_was_lost_since_the_last_verdict(
      @ForAll List<Response> responses) {
    Doubts doubts = Doubts.NONE;
    for (Response response : responses) {
      Result result =
          switch (response) {
            case LOST -> new Result.Unknown();
            case NO_LEADER -> new Result.Refused(LogError.NO_LEADER, "");
            case CONFLICT -> new Result.Refused(CoreError.TRANSACTION_CONFLICT, "");
          };
      doubts = doubts.proposing(ID).afterResponse(result, doubts);
    }

    boolean isUnknown =
        responses.lastIndexOf(Response.LOST) > responses.lastIndexOf(Response.CONFLICT);
    assertThat(doubts.report(noLeader))
        .hasMessageStartingWith(isUnknown ? "OUTCOME_UNKNOWN" : "NO_LEADER");
  }

  private static Retries retries(Duration grace) {
    return Retries.startingAt(
        7,
        new Retries.Policy(
            Set.of(CoreError.TRANSACTION_CONFLICT),
            TIMEOUT,
            grace,
            CoreError.TRANSACTION_TIMED_OUT));
  }
}
