// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

final class AsyncSemaphoreProperties {
  private static final int PERMITS = 2;

  enum Action {
    ACQUIRE,
    RELEASE,
    CANCEL
  }

  @Property
  void the_permits_are_held_by_the_earliest_callers_that_have_not_left(
      @ForAll @Size(min = 20, max = 40) List<Action> actions) {
    AsyncSemaphore semaphore = new AsyncSemaphore(PERMITS);
    List<CompletableFuture<Void>> callers = new ArrayList<>();

    for (Action action : actions) {
      if (action == Action.ACQUIRE) {
        callers.add(semaphore.acquire());
      } else if (action == Action.RELEASE && !callers.isEmpty()) {
        var unused = callers.remove(0);
        semaphore.release();
      } else if (action == Action.CANCEL && callers.size() > PERMITS) {
        callers.remove(PERMITS).cancel(false);
      }

      for (int i = 0; i < callers.size(); i++) {
        assertThat(callers.get(i).isDone()).as("caller %s has a permit", i).isEqualTo(i < PERMITS);
      }
    }
  }
}
