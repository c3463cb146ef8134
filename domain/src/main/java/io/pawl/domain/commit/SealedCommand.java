// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteViews;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/// A [Commit] or a [Claim], encrypted by the member that proposes it. This ciphertext is what the
/// network carries and the log stores, and its nonce is the one that the writer registry protects.
///
/// ```
///  the proposer      seals the command under the active raft key, with a nonce of its own epoch
///  the leader        opens it to check it, and appends the ciphertext in an entry with a MAC
///  every member      verifies that MAC, opens the command, and applies it
/// ```
///
/// The member that runs a transaction calls [#seal]. The other two steps are those of `LogCipher`,
/// which the library implements in `RaftCipher`.
///
/// The associated data is the request id. Someone without the key can therefore neither forge a
/// command, nor make one take effect twice by proposing it again under another id.
///
/// ```
/// 27 sealed     version u8 = 2 | envelope
/// ```
public record SealedCommand(Bytes envelope) implements Command {
  public SealedCommand {
    Envelope.key(envelope).orElseThrow(); // Rejects an envelope with a malformed header.
  }

  /// Encrypts a command, so that it opens only as the command of this request.
  public static Proposal seal(RequestId id, Confidential command, Sealer sealer) {
    byte[] envelope = sealer.seal(ByteViews.arrayOf(command.encode()), contextOf(id));
    return new Proposal(id, new SealedCommand(Bytes.wrap(envelope)));
  }

  /// Returns the encoding of the command inside.
  ///
  /// @throws Fault `INTEGRITY` if it is forged, or was sealed for another request
  public Bytes open(RequestId id, Opener opener) {
    return Bytes.wrap(opener.open(envelope, contextOf(id)));
  }

  private static byte[] contextOf(RequestId id) {
    return id.writeTo(new ByteWriter()).toBytes().toArray();
  }

  /// The key that the envelope names. It is authentic only once the command has been opened.
  public DekId key() {
    return Envelope.key(envelope).orElseThrow();
  }

  /// The state machine has no keys, so the log opens each command before it delivers it.
  @Override
  public StoredResult decide(CommandTransaction tx) {
    throw new IllegalStateException("A sealed command must be opened before it is applied.");
  }

  @Override
  public void writeTo(ByteWriter out) {
    CommandHeader.write(out, Opcode.SEALED).bytes(envelope);
  }

  public static SealedCommand read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    return new SealedCommand(in.bytes(in.remaining(), "envelope"));
  }
}
