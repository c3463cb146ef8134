// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.dispatch;

import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.Register;
import io.pawl.domain.rotation.KekChange;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.List;

/// Every command that the log can carry.
///
/// The first byte of a command is its [Opcode], which selects the decoder. The decoded command then
/// [decides][Command#decide] its own effect on the state. The switch has no default branch, so an
/// opcode without a decoder does not compile.
///
/// Decoding is strict. If a member skipped bytes that it did not understand, its state could
/// diverge from that of the others.
public final class Commands {
  private Commands() {}

  private static Command read(ByteReader in) {
    return switch (Opcode.read(in)) {
      // The writer registry.
      case REGISTER -> Register.read(in);

      // An application's rows. The log stores a commit or a claim only inside a sealed command.
      case SEALED -> SealedCommand.read(in);
      case COMMIT -> Commit.read(in);
      case CLAIM -> Claim.read(in);

      // The key ring.
      case BOOTSTRAP -> KeyChange.Bootstrap.read(in);
      case ROTATE -> KeyChange.Rotate.read(in);
      case AUTO_ROTATE -> KeyChange.AutoRotate.read(in);
      case SCHEDULE_ROTATION -> KeyChange.ScheduleRotation.read(in);
      case RETIRE -> KeyChange.Retire.read(in);
      case REPLACE_KEK -> KekChange.Replace.read(in);
      case RELEASE_KEK -> KekChange.Release.read(in);

      // The state machine itself.
      case EXPIRE_RESULTS -> ExpireResults.read(in);
      case UPGRADE -> Upgrade.read(in);
      case NOOP -> Noop.read(in);
    };
  }

  /// The inverse of [Command#encode].
  public static Decoded<Command> decode(Bytes command) {
    return Decoded.parse(command, CoreError.ENTRY_MALFORMED, Commands::read);
  }

  /// The inverse of [Proposal#encode].
  public static Decoded<List<Proposal>> decodeEntry(Bytes entry) {
    return Decoded.parse(
        entry, CoreError.ENTRY_MALFORMED, in -> in.listToEnd(Commands::readProposal));
  }

  private static Proposal readProposal(ByteReader in) {
    return Proposal.read(in, command -> decode(command).orElseThrow());
  }
}
