// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.key.DekId;
import io.pawl.domain.log.Refusal;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.domain.refusal.CoreRefusal;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.RegistrationOutcome;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.RegistrationOutcome.Effect;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRegistry;
import java.util.Optional;

/**
 * Registers an epoch, which a writer needs before it can encrypt. Runs the {@link WriterRegistry}
 * dispatch against the state, and stores its outcome.
 */
public record Register(Registration registration) implements Command {
  static final int OPCODE = 0x03;

  /** A key with an origin is from a backup, which may lack used epochs, so it only decrypts. */
  @Override
  public StoredResult decide(CommandTransaction tx) {
    DekId dek = registration.dek();
    Optional<KeyOwner> owner =
        tx.slices().implementing(KeyOwner.class).stream()
            .filter(slice -> slice.acceptsWriters(tx, dek))
            .findFirst();
    if (owner.isEmpty() && KeyTable.get(tx, dek).filter(key -> key.origin().isEmpty()).isEmpty()) {
      return Refusal.of(CoreRefusal.WRITER_KEY_UNKNOWN, registration.node().bits(), dek.value());
    }
    WriterKey writer = registration.rowKey();
    RegistrationOutcome outcome = WriterRegistry.decide(WriterTable.get(tx, writer), registration);
    if (outcome instanceof RegistrationOutcome.Refused refused) {
      return Refusal.of(
          refused.code(),
          registration.node().bits(),
          dek.value(),
          registration.epoch().value(),
          refused.row().owner().bits(),
          refused.row().lastEpoch().value());
    }
    Accepted accepted = (Accepted) outcome;
    if (accepted.effect() != Effect.REPLAYED) {
      WriterTable.put(tx, writer, accepted.row());
    }
    if (accepted.effect() == Effect.INSERTED) {
      owner.ifPresent(slice -> slice.writerAdded(tx, writer));
    }
    return Result.Done.registered(tx.newRevision(), accepted);
  }

  /** A restore replaces the keys outside the ring. */
  @Override
  public boolean outlastsRestore(State state) {
    return KeyTable.get(state, registration.dek()).isPresent();
  }

  @Override
  public void writeTo(ByteWriter out) {
    int version = RegistryCodec.version(registration);
    RegistryCodec.write(out.u8(OPCODE).u8(version), registration, version);
  }

  static Register read(ByteReader in) {
    // A truncated registration is malformed regardless of its version.
    in.require(in.remaining() >= 15, "A registration must be 15 or 31 bytes long.");
    return new Register(RegistryCodec.readWriter(in, CommandHeader.readVersion(in)));
  }
}
