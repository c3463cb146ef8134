// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class HaltsTest {
  private final Fault fault = StoreError.STORE_CORRUPTED.fault("Injected.");

  @Test
  void the_listener_may_wait_for_the_thread_that_has_failed() {
    CompletableFuture<Fault> reason = new CompletableFuture<>();
    CompletableFuture<Void> hasContinued = new CompletableFuture<>();
    CompletableFuture<Fault> reported = new CompletableFuture<>();
    try (ThreadOwner threads = new ThreadOwner()) {
      Halts.listen(
          threads,
          reason,
          cause -> {
            hasContinued.join();
            reported.complete(cause);
          });

      reason.complete(fault);
      hasContinued.complete(null);

      assertThat(reported.join()).isSameAs(fault);
    }
  }

  @Test
  void a_failure_is_a_bug_unless_it_is_a_fault_or_a_shortage_of_memory() {
    Throwable shortage = new IllegalStateException(new OutOfMemoryError("Injected."));
    Throwable bug = new IllegalStateException("Injected.");

    assertThat(Halts.faultOf(fault)).isSameAs(fault);
    assertThat(Halts.faultOf(shortage).sentinel()).isEqualTo(CoreError.OUT_OF_MEMORY);
    assertThat(Halts.faultOf(bug).sentinel()).isEqualTo(CoreError.INTERNAL_ERROR);
  }
}
