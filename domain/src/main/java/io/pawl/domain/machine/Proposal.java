// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/**
 * A command as it is submitted to the log.
 *
 * @param id the same in every attempt, so that the command takes effect at most once
 */
public record Proposal(RequestId id, Command command, Guard guard) {

  /** A proposal that a member makes on its own behalf. */
  public Proposal(RequestId id, Command command) {
    this(id, command, Guard.NONE);
  }

  /**
   * Encodes a log entry. Concurrent proposals are batched into one entry.
   *
   * <pre>
   * for each proposal: seen u64 | digest 16 | guard | length u32 | command
   * </pre>
   */
  public static Bytes encode(List<Proposal> proposals) {
    ByteWriter out = new ByteWriter();
    for (Proposal proposal : proposals) {

      proposal.id().writeTo(out);
      proposal.guard().writeTo(out).blob(proposal.command().encode());
    }
    return out.toBytes();
  }
}
