// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/// The two bytes with which most commands start: `opcode u8 | version u8 = 2`.
public final class CommandHeader {
  private static final int FORMAT = 2;

  private CommandHeader() {}

  public static ByteWriter write(ByteWriter out, Opcode opcode) {
    return out.u8(opcode.code()).u8(FORMAT);
  }

  /// Reads and checks the version, and returns the reader for chaining. The opcode has already been
  /// read, to select the command's decoder.
  public static ByteReader requireCurrentFormat(ByteReader in) {
    int version = in.u8("version");
    in.require(
        version == FORMAT, CoreError.ENTRY_VERSION_UNKNOWN, "Unknown version %02x.", version);
    return in;
  }
}
