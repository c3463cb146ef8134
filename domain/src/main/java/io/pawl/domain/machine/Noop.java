// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/// Changes nothing. A member proposes it when it needs an entry at the end of the log.
///
/// ```
/// 09 noop      version u8 = 2
/// ```
public record Noop() implements Command {
  @Override
  public StoredResult decide(CommandTransaction tx) {
    return tx.done();
  }

  @Override
  public Priority priority() {
    return Priority.ESSENTIAL;
  }

  @Override
  public void writeTo(ByteWriter out) {
    CommandHeader.write(out, Opcode.NOOP);
  }

  public static Noop read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    return new Noop();
  }
}
