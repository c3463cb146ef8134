// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service;

import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.Sweepable;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes what is no longer valid, one bounded batch at a time. Nothing depends on when it runs,
 * because apply checks every item again, and requests ignore the ones that are still there.
 */
public final class Sweeper implements Job {

  @Override
  public Stream<Step> plan(State state, long now) {
    return Job.proposeEach(() -> next(state, now));
  }

  private static Optional<Command> next(State state, long now) {
    return state.slices().implementing(Sweepable.class).stream()
        .flatMap(slice -> slice.nextSweep(state, now).stream())
        .findFirst();
  }
}
