// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.RegistrationOutcome;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.WriterRegistry;

/** Stores what the {@link WriterRegistry} decides. */
final class WriterRules {
  private WriterRules() {}

  /** Writers can register under all keys that this cluster has made, and under no others. */
  static StoredResult register(State state, Registration registration, long revision) {
    if (state.keys().get(registration.dek()).filter(key -> key.origin().isEmpty()).isEmpty()) {
      return Refusal.of(
          RefusalCode.WRITER_KEY_UNKNOWN, registration.node().bits(), registration.dek().value());
    }
    RegistrationOutcome outcome =
        WriterRegistry.decide(state.writers().get(registration.key()), registration);
    if (outcome instanceof RegistrationOutcome.Refused refused) {
      return Refusal.of(
          refused.code(),
          registration.node().bits(),
          registration.dek().value(),
          registration.epoch().value(),
          refused.held().owner().bits(),
          refused.held().lastSeen().value());
    }
    state.writers().put(registration.key(), ((Accepted) outcome).row());
    return new Done(revision, 0);
  }
}
