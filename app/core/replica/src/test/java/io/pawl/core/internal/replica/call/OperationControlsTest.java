// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plants a bug in each limit on the threads of an operation, which its test must catch.
@Tag("faults")
@SuppressWarnings("JUnitMethodInvoked") // A control runs another test on a planted bug.
final class OperationControlsTest {
  @TempDir Path directory;

  @Test
  void a_rotation_that_calls_the_kek_on_its_own_thread() throws Exception {
    Patch.of(
            "OperationContext",
            "withKek(Supplier<T> step) {",
            "withKek(Supplier<T> step) { if (true) return step.get();")
        .assertCaught(KekUsers.class, "The threads that use the KEK", directory);
  }

  @Test
  void a_wait_that_outlasts_its_call() throws Exception {
    Patch.of("OperationContext", "CompletableFuture.anyOf(future, end)", "future")
        .assertCaught(Cancellation.class, "The waiting threads", directory);
  }

  @Test
  void a_listener_without_a_slot() throws Exception {
    Patch.of(
            "Calls",
            "CompletableFuture.runAsync(steps, threads);",
            "CompletableFuture.runAsync(steps, node.threads.callbacks); slot.release();")
        .assertCaught(Slots.class, "The free slots", directory);
  }

  private static final class KekUsers implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return Stream.of(
          new OperationThreadsTest()::every_operation_uses_the_kek_only_in_the_small_pool);
    }
  }

  private static final class Cancellation implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return Stream.of(
          new OperationThreadsTest()
              ::canceling_a_rekey_frees_its_threads_although_a_member_never_responds);
    }
  }

  private static final class Slots implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return Stream.of(
          new OperationThreadsTest()::the_listener_of_an_asynchronous_rekey_holds_a_slot);
    }
  }
}
