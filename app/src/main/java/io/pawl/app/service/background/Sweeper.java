// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.background;

import io.pawl.domain.Command;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes what is no longer valid, one bounded batch at a time. Nothing depends on when it runs,
 * because apply checks every item again, and requests ignore the ones that are still there.
 */
public final class Sweeper implements Job {

  @Override
  public Stream<Step> plan(State state, long now) {
    return Stream.generate(() -> next(state, now))
        .takeWhile(Optional::isPresent)
        .map(batch -> propose -> propose.apply(batch.orElseThrow()).thenApply(Result::orThrow));
  }

  private static Optional<Command> next(State state, long now) {
    // Mounts come first, because their sweeps are the only ones that a full disk does not stop.
    return Optional.<Command>empty()
        .or(state.mounts()::nextSweep)
        .or(() -> state.tokens().nextSweep(now).map(Command.ChangeTokens::new))
        .or(() -> state.secretIds().nextSweep(now).map(Command.ChangeSecretIds::new));
  }
}
