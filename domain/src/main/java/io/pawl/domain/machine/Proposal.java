// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.function.Function;

/// A command as it is submitted to the log.
///
/// @param id the same in every attempt, so that the command takes effect at most once
public record Proposal(RequestId id, Command command) {

  /// Encodes a whole log entry, which is a batch of concurrent proposals.
  ///
  /// ```
  /// for each proposal: seen u64 | digest 16 | length u32 | command
  /// ```
  public static Bytes encode(List<Proposal> proposals) {
    ByteWriter out = new ByteWriter();
    for (Proposal proposal : proposals) {
      proposal.id().writeTo(out).blob(proposal.command().encode());
    }
    return out.toBytes();
  }

  /// Reads the next proposal of an entry.
  ///
  /// @param decodeCommand is passed in, because this package does not know every type of command
  public static Proposal read(ByteReader in, Function<Bytes, Command> decodeCommand) {
    RequestId id = RequestId.read(in);
    return new Proposal(id, decodeCommand.apply(in.blob("command")));
  }
}
