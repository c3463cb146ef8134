// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.key.DekId;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.RegistrationOutcome;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.RegistrationOutcome.Refused;
import io.pawl.domain.writer.RegistrationOutcome.Replayed;
import io.pawl.domain.writer.WriterRegistry;

/** Runs the {@link WriterRegistry} dispatch against the state, and stores its outcome. */
final class WriterRules {
  private WriterRules() {}

  /** Only keys that this cluster generated accept writers. Restored keys are decrypt-only. */
  static StoredResult register(State state, Registration registration, long revision) {
    DekId dek = registration.dek();
    boolean isTransit = state.transit().acceptsWriters(dek);
    if (!isTransit && state.keys().get(dek).filter(key -> key.origin().isEmpty()).isEmpty()) {
      return Refusal.of(
          RefusalCode.WRITER_KEY_UNKNOWN, registration.node().bits(), registration.dek().value());
    }
    WriterTable writers = state.writers();
    RegistrationOutcome outcome =
        WriterRegistry.decide(writers.get(registration.rowKey()), registration);
    if (outcome instanceof Refused refused) {
      return Refusal.of(
          refused.code(),
          registration.node().bits(),
          registration.dek().value(),
          registration.epoch().value(),
          refused.row().owner().bits(),
          refused.row().lastEpoch().value());
    }
    if (!(outcome instanceof Replayed)) {
      writers.put(registration.rowKey(), outcome.row());
    }
    if (isTransit && outcome instanceof RegistrationOutcome.Inserted) {
      state.transit().addWriter(registration.rowKey());
    }
    return Done.registered(revision, (Accepted) outcome);
  }
}
