// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * A compare-and-set precondition on the current version.
 *
 * @param revision the revision that must have stored it. {@link #NONE} always holds, and {@link
 *     #ABSENT} requires that the value does not exist
 */
public record Condition(long revision) {
  public static final Condition NONE = new Condition(-1);
  public static final Condition ABSENT = new Condition(0);

  public Condition {
    checkArgument(revision >= -1, "Invalid revision %s.", revision);
  }
}
