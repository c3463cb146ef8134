// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

final class CallSlotTest {
  private final CallLimit limit = new CallLimit(1);
  private final CallLimit.Slot slot = limit.tryAcquire().orElseThrow();
  private final List<Runnable> queue = new ArrayList<>();

  @Test
  void a_refused_call_takes_no_slot() {
    assertThat(limit.tryAcquire()).isEmpty();

    slot.release();

    assertThat(limit.tryAcquire()).isPresent();
  }

  @Test
  void a_task_keeps_the_slot_after_its_call_has_ended() {
    slot.heldOn(queue::add).execute(() -> {});
    slot.release();

    assertHeldUntilTaskHasRun();
  }

  @Test
  void a_task_takes_the_slot_again_if_its_call_has_just_ended() {
    slot.release();
    slot.heldOn(queue::add).execute(() -> {});

    assertHeldUntilTaskHasRun();
  }

  @Test
  void a_rejected_task_holds_nothing() {
    Executor stopped =
        task -> {
          throw new RejectedExecutionException();
        };
    assertThatThrownBy(() -> slot.heldOn(stopped).execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);

    slot.release();

    assertThat(limit.tryAcquire()).isPresent();
  }

  @Test
  void waiting_slots_get_their_turns_in_order_and_before_any_new_call() {
    CallLimit.Slot abandoned = limit.enqueue();
    CallLimit.Slot first = limit.enqueue();
    CallLimit.Slot second = limit.enqueue();
    abandoned.release();
    assertThat(first.admission()).isNotDone();

    slot.release();
    assertThat(first.admission()).isDone();
    assertThat(second.admission()).isNotDone();
    assertThat(limit.tryAcquire()).isEmpty();

    first.release();
    second.release();
    assertThat(limit.tryAcquire()).isPresent();
    assertThat(limit.tryAcquire()).isEmpty();
  }

  @Test
  void a_task_that_holds_a_slot_does_not_wait_for_a_second_one() {
    List<CallLimit.Slot> nested = new ArrayList<>();

    slot.heldOn(Runnable::run).execute(() -> nested.add(limit.enqueue()));

    assertThat(nested.getFirst().admission()).isDone();
    nested.getFirst().release();
    assertThat(limit.tryAcquire()).isEmpty();
  }

  private void assertHeldUntilTaskHasRun() {
    assertThat(limit.tryAcquire()).isEmpty();
    queue.remove(0).run();
    assertThat(limit.tryAcquire()).isPresent();
  }
}
