// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.log.Refusal;
import java.util.Optional;

/** A slice that can hold back commands for a while, including those of other slices. */
public interface Gate {
  /** Why a command must not be decided in this state. The refusal is not stored. */
  Optional<Refusal> refusal(State state, Command command);
}
