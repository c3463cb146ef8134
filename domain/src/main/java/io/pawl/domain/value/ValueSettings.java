// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.value;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.access.Lifetime;

/**
 * How the versions of a value are written and retained. Both a value and its mount have settings.
 *
 * @param maxVersions how many versions are retained; 0 if unset
 * @param casRequired whether every write must have a precondition
 * @param deleteAfter how long a new version stays readable, in milliseconds; 0 if unset
 */
public record ValueSettings(long maxVersions, boolean casRequired, long deleteAfter) {
  public static final ValueSettings UNSET = new ValueSettings(0, false, 0);

  /** Every write of a value rewrites the list of its versions, so the list must stay short. */
  public static final int MAX_VERSIONS = 100;

  public ValueSettings {
    checkArgument(
        maxVersions >= 0 && maxVersions <= MAX_VERSIONS,
        "max_versions must not exceed %s.",
        MAX_VERSIONS);
    checkArgument(
        deleteAfter >= 0 && deleteAfter <= Lifetime.LONGEST,
        "delete_version_after must not exceed 100 years.");
  }
}
