// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.writer;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.RegistrationOutcome.Refused;
import java.util.Optional;

/**
 * Decides whether a writer may use an epoch under a key. For each key and slot, the owner never
 * changes, and an epoch is accepted for one incarnation only. Together with the write count, this
 * makes every nonce unique.
 *
 * <p>The decision is a pure function of the stored row and the registration, so the leader and
 * every replica come to the same result.
 */
public final class WriterRegistry {

  private WriterRegistry() {}

  /**
   * Decides on a registration.
   *
   * @param held the row for its key and slot; empty if it is the first one there
   */
  public static RegistrationOutcome decide(Optional<WriterRow> held, Registration registration) {
    return held.map(row -> decide(row, registration))
        .orElseGet(() -> new Accepted(WriterRow.first(registration)));
  }

  /** The order of the checks is part of the rule: ownership comes before epochs. */
  private static RegistrationOutcome decide(WriterRow held, Registration registration) {
    if (!held.owner().equals(registration.node())) {
      return new Refused(RefusalCode.SLOT_TAKEN, held);
    }
    if (registration.epoch().isAfter(held.lastSeen())) {
      return new Accepted(held.advancedBy(registration));
    }
    if (held.lastSeen().isAfter(registration.epoch())) {
      return new Refused(RefusalCode.EPOCH_ROLLBACK, held);
    }
    // The same process may repeat a registration. Another one is a clone.
    return held.incarnation().equals(registration.incarnation())
        ? new Accepted(held)
        : new Refused(RefusalCode.WRITER_CLONED, held);
  }
}
