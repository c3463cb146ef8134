// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.CoreRefusal;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.RegistrationOutcome.Acceptance;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.RegistrationOutcome.Denied;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The command with which a writer registers an epoch, before it encrypts anything under a key. It
 * reads the writer's row, lets the {@link WriterRegistry} decide, and writes the row back.
 *
 * <pre>
 * 03 register   version u8 = 2 | writer
 * </pre>
 */
public record Register(Registration registration) implements Command {
  static final int OPCODE = 0x03;

  @Override
  public StoredResult decide(CommandTransaction tx) {
    if (keyOwners(tx).findFirst().isEmpty()) {
      return unknownKey();
    }

    Optional<WriterRow> stored = WriterTable.get(tx, registration.rowKey());
    RegistrationOutcome outcome = WriterRegistry.decide(stored, registration);
    if (outcome instanceof Denied refused) {
      return refusal(refused);
    }

    Accepted accepted = (Accepted) outcome;
    store(tx, accepted);
    return RegistrationResults.of(tx.newRevision(), accepted);
  }

  private void store(CommandTransaction tx, Accepted accepted) {
    if (accepted.acceptance() != Acceptance.REPLAYED) {
      WriterTable.put(tx, registration.rowKey(), accepted.row());
    }
    if (accepted.acceptance() == Acceptance.INSERTED) {
      keyOwners(tx).forEach(owner -> owner.writerAdded(tx, registration.rowKey()));
    }
  }

  /** The parts of the state machine that have this key, and allow encrypting under it. */
  private Stream<KeyOwner> keyOwners(State state) {
    return state.slices().implementing(KeyOwner.class).stream()
        .filter(owner -> owner.acceptsWriters(state, registration.dek()));
  }

  private Refusal unknownKey() {
    return Refusal.of(
        CoreRefusal.WRITER_KEY_UNKNOWN, registration.node().bits(), registration.dek().value());
  }

  /** A refusal stores a code and numbers, from which each member formats the error message. */
  private Refusal refusal(Denied refused) {
    return Refusal.of(
        refused.code(),
        registration.node().bits(),
        registration.dek().value(),
        registration.epoch().value(),
        refused.row().owner().bits(),
        refused.row().lastEpoch().value());
  }

  @Override
  public void writeTo(ByteWriter out) {
    registration.writeTo(CommandHeader.write(out, OPCODE));
  }

  static Register read(ByteReader in) {
    return new Register(Registration.read(CommandHeader.requireCurrentFormat(in)));
  }
}
