// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

/** What a key encrypts: stored values or Raft log entries. A key has exactly one purpose. */
public enum Purpose {
  STORAGE(1),
  RAFT(2);

  private final int code;

  Purpose(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Decodes a purpose from a log entry or a row. */
  public static Purpose ofCode(int code) {
    checkArgument(code == 1 || code == 2, "Unknown key purpose %s.", code);
    return code == 1 ? STORAGE : RAFT;
  }
}
