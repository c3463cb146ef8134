// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import com.google.common.base.Joiner;
import java.time.Duration;
import java.util.List;

/// One step of a schedule: faults that strike during a transition, and then end.
///
/// @param aim how far into the transition they strike, from 0 to 1
/// @param duration how long they last at least
record Round(TransitionKind transition, List<Fault> faults, double aim, Duration duration) {

  record Fault(FaultKind kind, Target target) {
    @Override
    public String toString() {
      return "%s on %s".formatted(Scenario.word(kind), Scenario.word(target));
    }
  }

  @Override
  public String toString() {
    return "%s at %.0f%%: %s for %s s"
        .formatted(
            Scenario.word(transition),
            100 * aim,
            Joiner.on(" and ").join(faults),
            duration.toSeconds());
  }
}
