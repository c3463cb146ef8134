// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import com.google.common.collect.Iterables;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state that the leader expects once the proposals that it has admitted are applied. Those
 * proposals may be lost, so a forecast may be used to delay a proposal, but never to report its
 * result. Thread-safe.
 */
final class Forecast {
  /** The proposals in flight, from before and after the last call to {@link #expire}. */
  private List<Proposal> older = new ArrayList<>();

  private List<Proposal> newer = new ArrayList<>();

  /** The applied state plus the proposals in flight. Valid until the applied revision changes. */
  private @Nullable StateMachine expected;

  private long baseRevision;

  /**
   * Adds a proposal if it would still have an effect after the proposals in flight. It is not added
   * if its result is already determined, as for a retry of an applied request.
   *
   * @param applied the leader's state, the same in every call
   * @return whether the proposal was added
   */
  synchronized boolean addIf(Predicate<State> hasEffect, Proposal proposal, State applied) {
    StateMachine machine = expectedAfter(applied);
    State state = machine.state();
    if (StateMachine.resultWithoutDeciding(state, proposal).isPresent() || !hasEffect.test(state)) {
      return false;
    }
    if (machine.apply(proposal) instanceof Refused it && it.sentinel() == CoreError.ENTRY_FULL) {
      // The forecast treats all proposals in flight as one log entry, which is now full. It has
      // room again once some of them have been applied.
      return false;
    }
    newer.add(proposal);
    return true;
  }

  private StateMachine expectedAfter(State state) {
    long revision = state.revision();
    if (expected != null && revision == baseRevision) {
      return expected;
    }
    Predicate<Proposal> isSettled = it -> StateMachine.resultWithoutDeciding(state, it).isPresent();
    older.removeIf(isSettled);
    newer.removeIf(isSettled);
    StateMachine machine = new StateMachine(state);
    Iterables.concat(older, newer).forEach(machine::apply);
    expected = machine;
    baseRevision = revision;
    return machine;
  }

  /** Forgets the proposals that were added before the previous call, because they may be lost. */
  synchronized void expire() {
    older = newer;
    newer = new ArrayList<>();
    expected = null;
  }
}
