// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

/** What a {@link ValueChange.Mark} does to the versions. */
public enum MarkKind {
  DELETE(1),
  RESTORE(2),
  /** Removes the ciphertext permanently. */
  DESTROY(3);

  private final int code;

  MarkKind(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }
}
