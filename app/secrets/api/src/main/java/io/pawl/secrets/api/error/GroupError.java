// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of identity groups. */
public enum GroupError implements Sentinel {
  GROUP_UNKNOWN(Kind.NOT_FOUND, "There is no such group or group alias.", "Run `pawl group list`."),
  GROUPS_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for groups.",
      "Delete groups that are no longer used.");

  private final Definition definition;

  GroupError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
