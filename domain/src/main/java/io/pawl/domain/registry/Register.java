// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.RegistrationOutcome.Inserted;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;

/// The command with which a writer registers an epoch, before it encrypts anything under a key.
///
/// [#decide] is how the library's state machine applies it: it reads the writer's row, lets the
/// [WriterRegistry] decide, and writes the row back. The application in `app/registry` has no state
/// machine, and takes those steps in its applier.
///
/// ```
/// 03 register   version u8 = 2 | writer
/// ```
public record Register(Registration registration) implements Command {
  @Override
  public StoredResult decide(CommandTransaction tx) {
    Optional<KeyRing> ring = KeyRing.storedIn(tx);
    if (ring.isEmpty() || !ring.get().acceptsWriters(registration.dek())) {
      return RegistrationResults.unknownKey(registration);
    }

    Optional<WriterRow> stored = WriterTable.get(tx, registration.rowKey());
    RegistrationOutcome outcome = WriterRegistry.decide(stored, registration);
    if (outcome instanceof Inserted || outcome instanceof Advanced) {
      WriterTable.put(tx, registration.rowKey(), outcome.row());
    }
    return RegistrationResults.of(tx.newRevision(), registration, outcome);
  }

  @Override
  public void writeTo(ByteWriter out) {
    registration.writeTo(CommandHeader.write(out, Opcode.REGISTER));
  }

  public static Register read(ByteReader in) {
    return new Register(Registration.read(CommandHeader.requireCurrentFormat(in)));
  }
}
