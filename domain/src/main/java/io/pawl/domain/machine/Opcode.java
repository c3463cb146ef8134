// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.ByteReader;
import java.util.List;

/// The first byte of a [Command], which identifies its type. Logs store these codes, so a code must
/// never change.
public enum Opcode {
  REGISTER(0x03),
  BOOTSTRAP(0x04),
  ROTATE(0x05),
  NOOP(0x09),
  RETIRE(0x13),
  SCHEDULE_ROTATION(0x14),
  AUTO_ROTATE(0x15),
  UPGRADE(0x16),
  EXPIRE_RESULTS(0x1f),
  COMMIT(0x20),
  REPLACE_KEK(0x23),
  RELEASE_KEK(0x24),
  CLAIM(0x25),
  SEALED(0x27);

  private static final List<Opcode> ALL = List.of(values());

  private final int code;

  Opcode(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  public static Opcode read(ByteReader in) {
    int code = in.u8("opcode");
    for (Opcode opcode : ALL) {
      if (opcode.code == code) {
        return opcode;
      }
    }
    throw CoreError.ENTRY_OPCODE_UNKNOWN.fault("Unknown opcode %02x.", code);
  }
}
