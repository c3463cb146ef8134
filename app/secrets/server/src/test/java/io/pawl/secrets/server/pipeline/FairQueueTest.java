// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class FairQueueTest {
  private final FairQueue queue = new FairQueue(2);
  private final Map<String, CompletableFuture<Void>> started = new LinkedHashMap<>();

  @Test
  void a_task_waits_only_behind_those_of_its_own_account() {
    for (String task : new String[] {"a1", "a2", "a3", "a4", "b1"}) {
      var unused = submit(task, 1);
    }
    assertThat(started.keySet()).containsExactly("a1", "a2", "b1");

    requireNonNull(started.get("a2")).completeExceptionally(new IllegalStateException());

    assertThat(started.keySet()).containsExactly("a1", "a2", "b1", "a3");
  }

  @Test
  void a_task_heavier_than_the_window_runs_and_a_canceled_one_does_not() {
    CompletableFuture<Void> heavy = submit("a1", 100);
    submit("a2", 100).cancel(false);
    var unused = submit("a3", 1);
    assertThat(started.keySet()).containsExactly("a1");

    requireNonNull(started.get("a1")).complete(null);

    assertThat(heavy).isCompleted();
    assertThat(started.keySet()).containsExactly("a1", "a3");
  }

  /** The first letter of the task's name is its account. */
  private CompletableFuture<Void> submit(String task, long weight) {
    return queue.submit(
        Account.anonymous(task.substring(0, 1)),
        weight,
        Runnable::run,
        () -> started.computeIfAbsent(task, absent -> new CompletableFuture<>()));
  }
}
