// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.RegistrationOutcome.Cloned;
import io.pawl.domain.registry.RegistrationOutcome.EpochRollback;
import io.pawl.domain.registry.RegistrationOutcome.Inserted;
import io.pawl.domain.registry.RegistrationOutcome.Replayed;
import io.pawl.domain.registry.RegistrationOutcome.SlotCollision;
import java.util.Optional;

/// The registry dispatch: decides whether a writer may use an epoch under a key.
///
/// A nonce is `slot | epoch | counter`. Under one key, a slot never changes owner and each of its
/// epochs is granted to one process, which never repeats a counter. So no nonce is reused, unless
/// the registry itself is rolled back or cloned.
///
/// A registration also carries an *incarnation*, a random number that the process has chosen. It
/// tells a process that retries its registration from a clone that requests the same epoch.
///
/// The decision is a pure function, so every member reaches the same outcome.
public final class WriterRegistry {
  private WriterRegistry() {}

  /// Classifies a registration. Ownership is checked before epochs, because the epochs of different
  /// nodes are not comparable.
  ///
  /// @param stored the row for the registration's key and slot, if there is one
  public static RegistrationOutcome decide(Optional<WriterRow> stored, Registration registration) {
    if (stored.isEmpty()) {
      return new Inserted(WriterRow.first(registration));
    }
    WriterRow row = stored.get();
    if (!row.owner().equals(registration.node())) {
      return new SlotCollision(row);
    }
    if (registration.epoch().isAfter(row.lastEpoch())) {
      return new Advanced(row.advancedBy(registration));
    }
    if (row.lastEpoch().isAfter(registration.epoch())) {
      return new EpochRollback(row);
    }
    return row.incarnation().equals(registration.incarnation())
        ? new Replayed(row)
        : new Cloned(row);
  }
}
