// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of the transit secrets engine. */
public enum TransitError implements Sentinel {
  TRANSIT_KEY_UNKNOWN(
      Kind.NOT_FOUND,
      "The transit mount has no such key.",
      "Create it with `pawl transit create NAME`."),
  TRANSIT_KEYS_FULL(
      Kind.CONFLICT,
      "The transit mount has reached its limit for keys.",
      "Trim old versions, delete unused keys, or use another mount.");

  private final Definition definition;

  TransitError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
