// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import com.google.common.base.Ascii;

/** What a policy can grant on a path. The meanings are those of Vault. */
public enum Capability {
  CREATE,
  READ,
  UPDATE,
  PATCH,
  DELETE,
  LIST,
  /** Required in addition to another capability on paths that control access. */
  SUDO,
  /** Overrides every other capability of the same pattern. */
  DENY;

  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
