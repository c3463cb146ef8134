// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteWriter;

/**
 * A precondition of a proposal, such as the validity of a credential. The member that proposes a
 * command may have checked it against an outdated state, so every member checks the guard when it
 * applies the proposal. The proposer therefore need not catch up with the leader before each write.
 */
public interface Guard {
  Guard NONE = new None();

  boolean holdsIn(State state);

  /** Writes the byte that selects its {@linkplain Schema#guard decoder}, and the fields. */
  ByteWriter writeTo(ByteWriter out);

  /** The guard that always holds, for a member's own proposals. It is encoded as one zero byte. */
  record None() implements Guard {
    static final int KIND = 0;

    @Override
    public boolean holdsIn(State state) {
      return true;
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(KIND);
    }
  }
}
