// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/** The opcode and the format version with which commands start. */
public final class CommandHeader {
  private CommandHeader() {}

  /** Starts a command that exists only in format version 2. */
  public static ByteWriter write(ByteWriter out, int opcode) {
    return out.u8(opcode).u8(2);
  }

  public static int readVersion(ByteReader in) {
    int version = in.u8("version");
    in.require(
        version == 1 || version == 2,
        CoreError.ENTRY_VERSION_UNKNOWN,
        "Unknown version %02x.",
        version);
    return version;
  }

  public static ByteReader requireCurrentFormat(ByteReader in) {
    in.require(
        readVersion(in) == 2,
        CoreError.ENTRY_VERSION_UNKNOWN,
        "This command does not exist in version 1.");
    return in;
  }
}
