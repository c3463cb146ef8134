// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.capacity;

import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import java.util.Optional;

/** Decides which proposals a leader still admits while members are short of space. */
public interface ShortagePolicy {
  /** Admits a proposal if the worst shortage has room for its priority. */
  ShortagePolicy BY_PRIORITY =
      (proposal, state, worst) ->
          worst.admits(proposal.command().priority())
              ? Optional.empty()
              : Optional.of(new Result.Refused(worst.error(), worst.reason()));

  /** Returns a refusal if a new proposal must not be appended. May be called concurrently. */
  Optional<Result> admit(Proposal proposal, State state, Shortage worst);

  /** Lets the policy raise the lowest priority that a shortage admits. */
  default Shortage tighten(Shortage shortage) {
    return shortage;
  }

  /** Called after each survey of the members, which is several times a second on a busy leader. */
  default void afterSurvey() {}
}
