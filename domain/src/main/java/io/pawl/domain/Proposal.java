// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteCursor;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.List;

/** A command, with the id that it has in all its attempts. */
public record Proposal(RequestId id, Command command) {

  /**
   * The bytes of one log entry. Requests that wait at the same time share it.
   *
   * <pre>
   * for each request: length u32 | seen u64 | digest 16 | command
   * </pre>
   */
  public static Bytes encode(List<Proposal> requests) {
    ByteTape tape = new ByteTape();
    for (Proposal request : requests) {
      Bytes command = CommandCodec.encode(request.command());
      request.id().writeTo(tape.u32(RequestId.LENGTH + command.length())).run(command);
    }
    return tape.bytes();
  }

  public static Decoded<List<Proposal>> decode(Bytes entry) {
    return Decoded.parse(entry, Sentinel.ENTRY_MALFORMED, cursor -> cursor.all(Proposal::read));
  }

  private static Proposal read(ByteCursor cursor) {
    long length = cursor.u32("length");
    RequestId id = RequestId.read(cursor);
    Bytes command = cursor.take(length - RequestId.LENGTH, "command");
    return new Proposal(id, CommandCodec.decode(command).orElseThrow());
  }
}
