// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class TimersTest {
  /// Several times as long as an unused thread stays.
  private static final long IDLE_MILLIS = 200;

  @Test
  void the_threads_stay_until_their_last_user_is_closed() throws Exception {
    Executor timer = task -> Timers.schedule(task, 0, MILLISECONDS);
    AutoCloseable lastUser = Timers.retain();
    List<Thread> threads = List.of(threadOf(timer), threadOf(Timers.WORKERS));

    Timers.retain().close();
    threads.get(0).join(IDLE_MILLIS);
    assertThat(threads).allMatch(Thread::isAlive);

    lastUser.close();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Test
  void a_future_that_does_not_complete_times_out() {
    CompletableFuture<Void> call = Timers.orTimeout(new CompletableFuture<>(), 1, MILLISECONDS);

    assertThatThrownBy(call::join).hasCauseInstanceOf(TimeoutException.class);
  }

  private static Thread threadOf(Executor executor) {
    return supplyAsync(Thread::currentThread, executor).join();
  }
}
