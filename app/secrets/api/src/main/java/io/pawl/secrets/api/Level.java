// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import com.google.common.base.Ascii;

/** The shorthand of {@code pawl allow}: a level of access to the values under a prefix. */
public enum Level {
  READ,
  /** Includes read access. */
  WRITE;

  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
