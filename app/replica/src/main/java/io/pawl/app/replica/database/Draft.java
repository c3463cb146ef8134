// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica.database;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.primitives.Bytes.indexOf;

import io.pawl.app.replica.Replica;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.log.Refusal;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.machine.StateMachine.Decision;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.EnvelopeOwner;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Builds an application's command, and keeps it out of the log if it would harm the cluster. */
final class Draft implements Database.Encryptor {
  private static final int TAG_BYTES = 16;

  /** The commands below it skip checks that only their usual proposer makes. */
  private static final int FIRST_OPCODE = 0x80;

  private final Replica member;
  private final Sealer sealer;

  /** The end of each envelope that was issued, which identifies it. */
  private final List<byte[]> tags = new ArrayList<>();

  Draft(Replica member, Sealer sealer) {
    this.member = member;
    this.sealer = sealer;
  }

  @Override
  public Ciphertext encrypt(SealedTable table, Bytes key, Bytes plaintext) {
    Ciphertext ciphertext = table.seal(member.state(), sealer, key, plaintext);
    Bytes encoded = ciphertext.writeTo(new ByteWriter()).toBytes();
    tags.add(encoded.suffix(encoded.length() - TAG_BYTES).toArray());
    return ciphertext;
  }

  Command prepare(Function<Database.Encryptor, ? extends Command> builder) {
    Command command = asDecoded(builder.apply(this));
    String name = command.getClass().getSimpleName();
    checkArgument(
        command instanceof Register
            || Byte.toUnsignedInt(command.encode().toArray()[0]) >= FIRST_OPCODE,
        "%s has one of Pawl's opcodes. Use keys() or upgrade(), or 0x80 to 0xff for your own commands.",
        name);
    checkArgument(
        member.catalog().supportedVersion().isAtLeast(command.since()),
        "%s is newer than the catalog. Raise its version with withApplicationVersion().",
        name);
    StateMachine trial = new StateMachine(member.state());
    var unused =
        member
            .applier()
            .withoutChanges(
                () ->
                    trial.apply(
                        new Proposal(
                            member.ports().entropy().requestId(member.state().revision()),
                            command)));
    trial.pendingWrites().forEach((key, row) -> row.ifPresent(it -> checkRow(name, key, it)));
    if (excessOf(trial.pendingWrites()).isPresent()) {
      // Before cluster version 4, the members would pass any writes on to their engines. Only the
      // command's own count against it, but the trial includes its result, and perhaps a cleanup.
      Decision alone =
          member.applier().withoutChanges(() -> StateMachine.dryRun(member.state(), command));
      excessOf(alone.writes()).ifPresent(refusal -> refusal.toResult().orThrow());
    }
    return command;
  }

  private static Optional<Refusal> excessOf(Map<Bytes, Optional<Bytes>> writes) {
    long bytes =
        writes.entrySet().stream()
            .mapToLong(write -> WriteLimits.sizeOf(write.getKey(), write.getValue()))
            .sum();
    return writes.entrySet().stream()
        .flatMap(write -> WriteLimits.check(write.getKey(), write.getValue()).stream())
        .findFirst()
        .or(() -> WriteLimits.checkTotal(writes.size(), bytes));
  }

  /** Returns the command as the members will see it. */
  private Command asDecoded(Command command) {
    Bytes encoded = command.encode();
    String advice =
        "The catalog does not decode %s. Declare it in a slice, with a decoder that mirrors writeTo()."
            .formatted(command.getClass().getSimpleName());
    try {
      Command decoded = member.catalog().decodeCommand(encoded).orElseThrow();
      checkArgument(
          decoded.getClass() == command.getClass() && decoded.encode().equals(encoded), advice);
      return decoded;
    } catch (Fault undecodable) {
      throw new IllegalArgumentException(advice, undecodable);
    }
  }

  private void checkRow(String command, Bytes key, Bytes row) {
    checkArgument(
        !key.equals(KeyRingCodec.KEY) && !key.equals(State.CLUSTER_VERSION),
        "%s changes the keys or the cluster version. Use keys() or upgrade().",
        command);
    Slices slices = member.state().slices();
    checkArgument(
        slices.tableOf(key).isPresent(),
        "%s writes to an unknown table. Declare it in a slice.",
        command);
    boolean isCounted =
        slices.implementing(EnvelopeOwner.class).stream()
            .anyMatch(it -> it.envelopeIn(key, row).isPresent());
    checkArgument(
        isCounted || tags.stream().allMatch(tag -> indexOf(row.toArray(), tag) < 0),
        "%s stores a ciphertext where retiring its key would destroy it. Use SealedTable.put().",
        command);
  }
}
