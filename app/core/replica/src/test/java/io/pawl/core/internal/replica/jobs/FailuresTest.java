// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

final class FailuresTest {
  @Test
  void a_fault_is_reported_without_the_wrappers_of_futures() {
    Fault fault = LogError.NO_LEADER.fault("No quorum.");

    assertThat(Failures.faultOf(new CompletionException(new CompletionException(fault))))
        .isSameAs(fault);
  }

  @Test
  void neither_invalid_input_nor_a_shutdown_is_a_bug() {
    assertThat(Failures.faultOf(new IllegalArgumentException("Too long.")))
        .hasMessageContainingAll("INPUT_MALFORMED", "Too long.");
    assertThat(Failures.faultOf(new RejectedExecutionException()))
        .hasMessageStartingWith("STORE_CLOSED");
  }

  @Test
  void the_message_of_a_bug_is_withheld_because_it_may_quote_a_secret() {
    assertThat(Failures.faultOf(new IllegalStateException("hunter2")))
        .hasMessageStartingWith("INTERNAL_ERROR")
        .hasMessageNotContaining("hunter2")
        .hasNoCause();
  }
}
