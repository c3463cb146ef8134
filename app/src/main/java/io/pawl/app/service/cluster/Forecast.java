// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.cluster;

import com.google.common.collect.Iterables;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.State;
import io.pawl.domain.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state that the leader expects once the proposals that it has admitted are applied. They may
 * never be, so a forecast can justify delaying a proposal, but never reporting a result.
 * Thread-safe.
 */
final class Forecast {
  /** The proposals in flight, from before and after the last call to {@link #expire}. */
  private List<Proposal> older = new ArrayList<>();

  private List<Proposal> newer = new ArrayList<>();

  /** Their writes on top of the applied rows. Valid until the applied revision changes. */
  private @Nullable State expected;

  private long baseRevision;

  /**
   * Adds a proposal if it would be decided, and have an effect, after those in flight.
   *
   * @param applied the leader's rows, the same in every call
   */
  synchronized boolean addIf(Predicate<State> hasEffect, Proposal proposal, OrderedBytes applied) {
    State state = expectedState(applied);
    if (StateMachine.resultWithoutDeciding(state, proposal).isPresent() || !hasEffect.test(state)) {
      return false;
    }
    StateMachine.apply(state, proposal);
    newer.add(proposal);
    return true;
  }

  private State expectedState(OrderedBytes applied) {
    State state = new State(applied);
    long revision = state.revision();
    if (expected != null && revision == baseRevision) {
      return expected;
    }
    Predicate<Proposal> isSettled = it -> StateMachine.resultWithoutDeciding(state, it).isPresent();
    older.removeIf(isSettled);
    newer.removeIf(isSettled);
    Iterables.concat(older, newer).forEach(proposal -> StateMachine.apply(state, proposal));
    expected = state;
    baseRevision = revision;
    return state;
  }

  /** Forgets the proposals that were added before the previous call, because they may be lost. */
  synchronized void expire() {
    older = newer;
    newer = new ArrayList<>();
    expected = null;
  }
}
