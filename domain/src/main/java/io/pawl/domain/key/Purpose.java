// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

/// What a key protects. A key has exactly one purpose.
public enum Purpose {
  /// Stores, snapshots and backups.
  STORAGE(1),
  /// The log: it encrypts commits and claims, and authenticates entries.
  RAFT(2);

  private final int code;

  Purpose(int code) {
    this.code = code;
  }

  /// The byte under which this purpose is stored.
  public int code() {
    return code;
  }

  /// Decodes a purpose from a log entry or a row.
  public static Purpose ofCode(int code) {
    checkArgument(code == STORAGE.code || code == RAFT.code, "Unknown key purpose %s.", code);
    return code == STORAGE.code ? STORAGE : RAFT;
  }
}
